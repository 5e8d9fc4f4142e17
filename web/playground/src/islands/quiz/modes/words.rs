//! The interface texts of a self-test's result, and of the review's.

use fencelab::{say, wording::Lang};

fencelab_lesson::texts! {
    /// The fixed texts.
    pub fn words() -> Words {
        as_before = { zh: "你以前也这样选过", en: "You've chosen this before, too" },
        all_right = { zh: "全部答对了", en: "You got them all right" },
        after_all_right = { zh: "这里考的误区，你一个也没踩。", en: "None of these mistaken beliefs caught you." },
        after_misses = { zh: "点开一道题，看答案和原因。", en: "Open a question to see its answer, and why." },
        read_first = { zh: "读第一段讲解", en: "Read the first section" },
        share = { zh: "发给同事", en: "Share the test" },
        retake = { zh: "重新测一次", en: "Take it again" },
        see_first = { zh: "看第一次的结果", en: "See your first result" },
        first_result = { zh: "第一次的结果", en: "Your first result" },
        back_to_latest = { zh: "回到最近一次", en: "Back to your latest attempt" },
        tomorrow = { zh: "明天，复习页会再考这些内容。", en: "The review page will ask about these again tomorrow." },
        stays_here = { zh: "你的答案只保存在这个浏览器里。", en: "Your answers stay in this browser." },
        goes_to_host = {
            zh: "答案会交给嵌入本测试的平台，成绩只算第一次作答。",
            en: "The site that shows this test gets your answers. Only your first ones score.",
        },
        nothing_yet = { zh: "看看你有哪些误区", en: "See which of your beliefs are mistaken" },
        how_it_works = {
            zh: "答题时踩到的误区会列在这里，换一道题答对就移走。",
            en: "When an answer points to one, it's listed here until you get another question on it right.",
        },
        nothing_missed = { zh: "做过的都答对了", en: "You have nothing to put right" },
        practice = { zh: "现在就练", en: "Practice now" },
    }

    pub fn score(right: usize, count: usize) = { zh: "{count}题答对{right}题", en: "{right} of {count} right" },
    pub fn first_score(right: usize, count: usize) = {
        zh: "第一次自测：{count}题答对{right}题",
        en: "{right} of {count} in the first test",
    },
    pub fn score_stays(right: usize, count: usize) = {
        zh: "成绩只算第一次作答，仍是{count}题答对{right}题。",
        en: "Only your first answers count, so your score stays {right} of {count}.",
    },
    pub fn left_out(count: usize) = {
        zh: "面试题里漏讲的（{count}）",
        en: "{count} that your interview answer left out",
    },
    pub fn got_wrong(count: usize) = { zh: "答错的（{count}）", en: "{count} that you got wrong" },
    pub fn more_got_wrong(count: usize) = {
        zh: "其他答错的（{count}）",
        en: "{count} more that you got wrong",
    },
    pub fn not_known(count: usize) = { zh: "还不会的（{count}）", en: "{count} that you didn't know" },
    pub fn missed_or_guessed(count: usize) = {
        zh: "还要再练的（{count}）",
        en: "{count} that you missed or guessed",
    },
    pub fn got_right(count: usize) = { zh: "答对的（{count}）", en: "{count} that you got right" },
    pub fn not_tried(count: usize) = { zh: "还没做过的（{count}）", en: "{count} not tried yet" },
    /// Comes before a question's words. `number` counts from 1.
    pub fn question_label(number: usize) = { zh: "第{number}题：", en: "Question {number}: " },
}

/// A number with its English noun: "1 idea", "2 ideas".
fn counted(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

pub fn ideas_right(right: usize, tried: usize, lang: Lang) -> String {
    let ideas = counted(tried, "idea");
    say!(lang, zh: "累计做过{tried}个要点，答对{right}个", en: "{right} of {ideas} right so far")
}

pub fn beliefs_found(count: usize, lang: Lang) -> String {
    let beliefs = counted(count, "mistaken belief");
    say!(lang, zh: "从答案看，你可能有{count}个误区", en: "Your answers point to {beliefs}")
}

pub fn beliefs_gone(count: usize, lang: Lang) -> String {
    let beliefs = counted(count, "earlier belief");
    say!(lang, zh: "以前的{count}个误区已经纠正", en: "{beliefs} gone")
}

pub fn reading_time(sections: usize, minutes: usize, lang: Lang) -> String {
    let subject = if sections == 1 { "The section on that takes" } else { "Their sections take" };
    let time = counted(minutes, "minute");
    say!(lang, zh: "读完相关的讲解，大约要{minutes}分钟。", en: "{subject} about {time} to read.")
}

pub fn questions_to_look_at(count: usize, lang: Lang) -> String {
    let questions = counted(count, "question");
    say!(lang, zh: "有{count}道题值得再看一看", en: "You have {questions} to look at")
}

pub fn ideas_to_practice(count: usize, lang: Lang) -> String {
    let ideas = counted(count, "idea");
    say!(lang, zh: "有{count}个要点要再练", en: "You have {ideas} to practice")
}

pub fn answer_due(count: usize, lang: Lang) -> String {
    let questions = counted(count, "question");
    say!(lang, zh: "做今天的{count}道题", en: "Answer today's {questions}")
}
