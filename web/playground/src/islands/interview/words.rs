//! The sentences of the interview.

use super::SECONDS;
use fencelab::{say, wording::Lang};

pub fn answer_and_follow_ups(lang: Lang) -> String {
    say!(lang, zh: "参考答案和追问", en: "An answer, and the follow-ups")
}

pub fn instructions(lang: Lang) -> String {
    say!(lang,
        zh: "你有{SECONDS}秒，说出来或者打字都行，然后自己对照要点。不录音，也不计分。",
        en: "You have {SECONDS} seconds to say it aloud or type it. Then you tick off your own points. There's no microphone and no score.")
}

pub fn start(lang: Lang) -> String {
    say!(lang, zh: "开始回答", en: "Start my answer")
}

pub fn time_is_up(lang: Lang) -> String {
    say!(lang, zh: "时间到，把这句说完吧。", en: "Time's up. Finish your sentence.")
}

pub fn say_or_type(lang: Lang) -> String {
    say!(lang, zh: "现在说出来，或者写在这里：", en: "Say it now, or type it here:")
}

pub fn done(lang: Lang) -> String {
    say!(lang, zh: "答完了", en: "I'm done")
}

pub fn which_points(lang: Lang) -> String {
    say!(lang, zh: "你讲到了哪几点？", en: "Which of these did you say?")
}

pub fn hear_follow_up(lang: Lang) -> String {
    say!(lang, zh: "记下，看追问", en: "Save, and hear the follow-up")
}

pub fn all_points_made(lang: Lang) -> String {
    say!(lang,
        zh: "要点都讲到了。面试官还会追问，先答，再点开：",
        en: "You made every point. The interviewer has one more question. Answer it, then open it:")
}

pub fn points_made(made: usize, all: usize, lang: Lang) -> String {
    say!(lang,
        zh: "{all}个要点讲到了{made}个。面试官会这样追问，先答，再点开：",
        en: "You made {made} of {all} points. Here's what the interviewer asks next. Answer, then open:")
}

pub fn good_answer(lang: Lang) -> String {
    say!(lang, zh: "参考答案：", en: "One good answer: ")
}

pub fn answer_again(lang: Lang) -> String {
    say!(lang, zh: "再答一次", en: "Answer again")
}
