//! The interface texts of quizzes.

use fencelab::{pick, say, wording::Lang};

/// Identifies an interface text.
#[derive(Clone, Copy)]
pub enum Word {
    Question,
    AsText,
    PickToSee,
    FirstCounts,
    Predict,
    Guess,
    Check,
    RunIt,
    Skip,
    Again,
    Next,
    SeeResult,
    DontKnow,
    Right,
    Wrong,
    WrongReason,
    YouSaid,
    Yes,
    No,
    Pseudocode,
    SqlThatRan,
    PointsTo,
    ComesOut,
    ReadWhy,
    ChooseChange,
    EditText,
    ThisRun,
    NotOffered,
    OnlyTimes,
    Unproved,
    Goal,
    NotKept,
    NotYet,
    Solution,
    Hint,
    HintNew,
    Solve,
    Smaller,
    PutInOrder,
    YourOrder,
}

impl Word {
    pub fn in_lang(self, lang: Lang) -> &'static str {
        match self {
            Self::Question => pick!(lang, zh: "问题", en: "Question"),
            Self::AsText => pick!(lang, zh: "用文字看这条时间线", en: "See this timeline as text"),
            Self::PickToSee => pick!(lang,
                zh: "点一个答案，这里会画出它的经过。",
                en: "Choose an answer, and its picture appears here.",
            ),
            Self::FirstCounts => pick!(lang,
                zh: "这道题只有第一次作答计入成绩。",
                en: "Only your first answer counts for your score.",
            ),
            Self::Predict => pick!(lang, zh: "先猜一猜", en: "Guess first"),
            Self::Guess => pick!(lang, zh: "没把握，猜的", en: "I'm guessing"),
            Self::Check => pick!(lang, zh: "检查", en: "Check"),
            Self::RunIt => pick!(lang, zh: "运行", en: "Run it"),
            Self::Skip => pick!(lang, zh: "跳过，直接看", en: "Skip and just look"),
            Self::Again => pick!(lang, zh: "再试一次", en: "Try again"),
            Self::Next => pick!(lang, zh: "下一题", en: "Next question"),
            Self::SeeResult => pick!(lang, zh: "看结果", en: "See the result"),
            Self::DontKnow => pick!(lang, zh: "不知道", en: "I don't know"),
            Self::Right => pick!(lang, zh: "答对了。", en: "Right."),
            Self::Wrong => pick!(lang, zh: "没答对。", en: "Not quite."),
            Self::WrongReason => pick!(lang,
                zh: "结论对，理由不对。",
                en: "Not quite: right verdict, wrong reason.",
            ),
            Self::YouSaid => pick!(lang, zh: "你选的是：", en: " You said:"),
            Self::Yes => pick!(lang, zh: "对。", en: "Yes. "),
            Self::No => pick!(lang, zh: "不对。", en: "No. "),
            Self::Pseudocode => pick!(lang, zh: "伪代码", en: "pseudocode"),
            Self::SqlThatRan => pick!(lang, zh: "实际运行过的SQL", en: "SQL that we ran"),
            Self::PointsTo => pick!(lang,
                zh: "这个答案背后是一个常见误区：",
                en: "Your answer points to a common belief: ",
            ),
            Self::ComesOut => pick!(lang, zh: "答案是", en: "The answer is "),
            Self::ReadWhy => pick!(lang, zh: "详细讲解：", en: "Read why: "),
            Self::ChooseChange => pick!(lang, zh: "选一种做法。目前：", en: "Choose one. So far:"),
            Self::EditText => pick!(lang, zh: "修改下面的文本。", en: "Edit the text below."),
            Self::ThisRun => pick!(lang,
                zh: "这一次可以，但不算数。",
                en: "That works here, but doesn't count.",
            ),
            Self::NotOffered => pick!(lang,
                zh: "这道题只认它提供的改法。",
                en: "This exercise only grades the changes that it offers.",
            ),
            Self::OnlyTimes => pick!(lang,
                zh: "只改时间，原来的次序仍可能发生。",
                en: "With other times, the old order is still possible.",
            ),
            Self::Unproved => pick!(lang,
                zh: "换个次序，仍可能出现：",
                en: "Another order may still lead to: ",
            ),
            Self::Goal => pick!(lang, zh: "目标：", en: "Goal:"),
            Self::NotKept => pick!(lang, zh: "这一行要保留：", en: "This line has to stay:"),
            Self::NotYet => pick!(lang, zh: "还不行。", en: "Not yet."),
            Self::Solution => pick!(lang, zh: "这是一种解法。", en: "This is one solution."),
            Self::Hint => pick!(lang, zh: "关键在这里：", en: "This is what matters:"),
            Self::HintNew => pick!(lang, zh: "还缺一行：", en: "One line is missing:"),
            Self::Solve => pick!(lang, zh: "看解法", en: "Show a solution"),
            Self::Smaller => pick!(lang, zh: "还有更小的改法：", en: "There's a smaller change:"),
            Self::PutInOrder => pick!(lang,
                zh: "按先后依次点选，再点一次取消。",
                en: "Choose in order; choose again to undo.",
            ),
            Self::YourOrder => pick!(lang, zh: "按你的顺序运行：", en: "In your order:"),
        }
    }
}

/// A mistake in the reader's text, with its line from 1.
pub fn mistake_at(line: u32, what: &str, lang: Lang) -> String {
    say!(lang, zh: "第{line}行：{what}", en: "Line {line}: {what}")
}

/// `number` counts from 1.
pub fn question_number(number: usize, count: usize, lang: Lang) -> String {
    say!(lang, zh: "第{number}题，共{count}题", en: "Question {number} of {count}")
}

pub fn claim_title(number: usize, count: usize, lang: Lang) -> String {
    let title = say!(lang, zh: "同事说得对吗？", en: "Is your colleague right?");
    if count == 1 {
        return title;
    }
    say!(lang, zh: "{title}第{number}题，共{count}题", en: "{title} · {number} of {count}")
}
