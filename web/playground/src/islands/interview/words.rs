//! The sentences of the interview.

use super::SECONDS;
use fencelab::{say, wording::Lang};

fencelab_lesson::texts! {
    /// The fixed texts.
    pub fn words() -> Words {
        answer_and_follow_ups = { zh: "参考答案和追问", en: "An answer, and the follow-ups" },
        start = { zh: "开始回答", en: "Start my answer" },
        time_is_up = { zh: "时间到，把这句说完吧。", en: "Time's up. Finish your sentence." },
        say_or_type = { zh: "现在说出来，或者写在这里：", en: "Say it now, or type it here:" },
        done = { zh: "答完了", en: "I'm done" },
        which_points = { zh: "你讲到了哪几点？", en: "Which of these did you say?" },
        hear_follow_up = { zh: "记下，看追问", en: "Save, and hear the follow-up" },
        all_points_made = {
            zh: "要点都讲到了。面试官还会追问，先答，再点开：",
            en: "You made every point. The interviewer has one more question. Answer it, then open it:",
        },
        your_answer = { zh: "你的回答：", en: "Your answer: " },
        earlier_answer = { zh: "你之前写的回答", en: "Your earlier answer" },
        good_answer = { zh: "参考答案：", en: "One good answer: " },
        answer_again = { zh: "再答一次", en: "Answer again" },
    }

    pub fn points_made(made: usize, all: usize) = {
        zh: "{all}个要点讲到了{made}个。面试官会这样追问，先答，再点开：",
        en: "You made {made} of {all} points. Here's what the interviewer asks next. Answer, then open:",
    },
}

pub fn instructions(lang: Lang) -> String {
    say!(lang,
        zh: "你有{SECONDS}秒，说出来或者打字都行，然后自己对照要点。不录音，也不计分。",
        en: "You have {SECONDS} seconds to say it aloud or type it. Then you tick off your own points. There's no microphone and no score.")
}
