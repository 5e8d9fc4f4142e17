//! The interface texts of a question.

use fencelab::{say, wording::Lang};
use fencelab_lesson::question::{Kind, Question};

fencelab_lesson::texts! {
    /// The fixed texts.
    pub fn words() -> Words {
        question = { zh: "问题", en: "Question" },
        as_text = { zh: "用文字看这条时间线", en: "See this timeline as text" },
        pick_to_see = { zh: "点一个答案，这里会画出它的经过。", en: "Choose an answer, and its picture appears here." },
        first_counts = { zh: "这道题只有第一次作答计入成绩。", en: "Only your first answer counts for your score." },
        predict = { zh: "先猜一猜", en: "Guess first" },
        guess = { zh: "没把握，猜的", en: "I'm guessing" },
        check = { zh: "检查", en: "Check" },
        run_it = { zh: "运行", en: "Run it" },
        skip = { zh: "跳过，直接看", en: "Skip and just look" },
        again = { zh: "再试一次", en: "Try again" },
        next = { zh: "下一题", en: "Next question" },
        see_result = { zh: "看结果", en: "See the result" },
        dont_know = { zh: "不知道", en: "I don't know" },
        right = { zh: "答对了。", en: "Right." },
        wrong = { zh: "没答对。", en: "Not quite." },
        wrong_reason = { zh: "理由选错了。", en: "Not quite: right verdict, wrong reason." },
        you_said = { zh: "你选的是：", en: " You said:" },
        tick_all = { zh: "多选：把对的都选上。", en: "Choose all that are right." },
        rightly_ticked = { zh: "这一项是对的：", en: "This one is right:" },
        wrongly_ticked = { zh: "这一项不对：", en: "This one isn't:" },
        tick_missing = { zh: "还有对的选项没选上。", en: "Something that's right is still missing." },
        yes = { zh: "对。", en: "Yes. " },
        no = { zh: "不对。", en: "No. " },
        pseudocode = { zh: "伪代码", en: "pseudocode" },
        sql_that_ran = { zh: "实际运行过的SQL", en: "SQL that we ran" },
        points_to = { zh: "这个答案背后是一个常见误区：", en: "Your answer points to a common belief: " },
        comes_out = { zh: "答案是", en: "The answer is " },
        come_out = { zh: "答案是", en: "The answers are " },
        read_why = { zh: "详细讲解：", en: "Read why: " },
        watch_it_fail = { zh: "看它怎么出错", en: "Watch it fail" },
        watch_it_run = { zh: "看它怎么运行", en: "Watch it run" },
        watch_and_fix = { zh: "看它怎么出错、怎么改", en: "Watch it fail, and see the fix" },
        see_more = { zh: "展开", en: "See more" },
        with_the_fix = { zh: "改好以后", en: "With the fix" },
        colleagues_code = { zh: "同事的写法", en: "As written" },
        nothing_to_fix = { zh: "同事的做法不用改。", en: "Your colleague has nothing to fix." },
        in_general = { zh: "一般的做法：", en: "In general: " },
        for_other_code = { zh: "别的代码要注意：", en: "For other code: " },
        you_chose = { zh: "你选的是", en: "You said " },
        unproved_promise = { zh: "未经证明：", en: "Not proved: " },
        limit = { zh: "局限：", en: "Its limit: " },
        tested_code = { zh: "查看测试过的代码", en: "Get the tested code" },
        choose_change = { zh: "选一种做法。目前：", en: "Choose one. So far:" },
        edit_text = { zh: "修改下面的文本。", en: "Edit the text below." },
        does_not_count = { zh: "这样改不算数。", en: "That doesn't count." },
        not_enough = { zh: "还不够。", en: "Not enough." },
        undecided = { zh: "没法判定。", en: "This can't be judged." },
        picture_shows = { zh: "图里画的是：", en: "The picture shows:" },
        failing_order = { zh: "出错的次序", en: "the order that fails" },
        own_order = { zh: "你写的次序", en: "your order" },
        suggestions = { zh: "点一下就能加上：", en: "Tap to insert:" },
        goal = { zh: "目标：", en: "Goal:" },
        not_yet = { zh: "还不行。", en: "Not yet." },
        solution = { zh: "这是一种解法。", en: "This is one solution." },
        hint = { zh: "关键在这里：", en: "This is what matters:" },
        hint_new = { zh: "还缺一行：", en: "One line is missing:" },
        solve = { zh: "看解法", en: "Show a solution" },
        give_up = { zh: "看解法（这道题就不得分了）", en: "Show a solution (gives up the point)" },
        smaller = { zh: "还有更小的改法：", en: "There's a smaller change:" },
        put_in_order = { zh: "按先后依次点选，再点一次取消。", en: "Choose in order; choose again to undo." },
        your_order = { zh: "按你的顺序运行：", en: "In your order:" },
    }

    /// A mistake in the reader's text, with its line from 1.
    pub fn mistake_at(line: u32, what: &str) = { zh: "第{line}行：{what}", en: "Line {line}: {what}" },
    /// `number` counts from 1.
    pub fn question_number(number: usize, count: usize) = {
        zh: "第{number}题，共{count}题",
        en: "Question {number} of {count}",
    },
    /// Adds "answered" to a label such as "Question 2 of 3".
    pub fn answered(question: &str) = { zh: "{question}，已作答", en: "{question}, answered" },
    pub fn total(right: usize, count: usize) = {
        zh: "总分：{count}题答对{right}题。",
        en: "Total: {right} of {count} right.",
    },
    pub fn still_open(count: usize) = { zh: "还有{count}题没做。", en: " {count} still to answer." },
}

/// What stands above the question in this place of a quiz.
pub fn title(questions: &[Question<String>], place: usize, lang: Lang) -> String {
    let question = &questions[place];
    let count = questions.len();
    match question.kind {
        Kind::Claim(_) => claim_title(place + 1, count, lang),
        _ if !question.is_scored() => words(lang).predict.to_owned(),
        _ if count == 1 => words(lang).question.to_owned(),
        _ => question_number(place + 1, count, lang),
    }
}

pub fn claim_title(number: usize, count: usize, lang: Lang) -> String {
    let title = say!(lang, zh: "同事说得对吗？", en: "Is your colleague right?");
    if count == 1 {
        return title;
    }
    say!(lang, zh: "{title}第{number}题，共{count}题", en: "{title} · {number} of {count}")
}

/// The yes or no that an option of a claim begins with.
pub fn verdict(agrees: bool, lang: Lang) -> &'static str {
    if agrees { words(lang).yes } else { words(lang).no }
}
