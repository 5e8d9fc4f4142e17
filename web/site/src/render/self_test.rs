//! What the page of a self-test has besides a lesson's parts: its key for paper, and the way on from its result.

use crate::{
    content::{book::Book, lesson::Lesson},
    render::{code, package::Attempts},
};
use fencelab::{pick, wording::Lang};
use fencelab_lesson::question::Question;
use fencelab_playground::{Onward, SelfTestData};
use maud::{Markup, html};

pub fn data(test: &Lesson, book: &Book, lang: Lang) -> SelfTestData {
    let label = pick!(lang, zh: "去闯关，在代码里找bug →", en: "Find the bugs in the levels →");
    let onward = (!book.levels.is_empty()).then(|| Onward::to("levels/", label));
    SelfTestData { follows: test.follows.clone(), onward, is_guest: false }
}

/// Follows the prose on the site. A package has no key, and says by itself which answers score.
pub fn ending(test: &Lesson, book: &Book, lang: Lang) -> Markup {
    html! {
        div hidden data-attempts=(Attempts::First.as_text()) {}
        section.answer-key #Print hidden {
            h2 { (pick!(lang, zh: "答案：", en: "Key: ")) (test.title.in_lang(lang)) }
            p { (pick!(lang, zh: "小字是每个错误选项背后的误区。请单面打印，这一页不要发给学生。", en: "Below each answer are the beliefs behind the wrong options. Print single-sided, and keep this page to yourself.")) }
            ol { @for item in test.asked() { (key(&item.in_lang(lang), book, lang)) } }
        }
    }
}

fn key(item: &Question<String>, book: &Book, lang: Lang) -> Markup {
    let (right, wrong): (Vec<_>, Vec<_>) =
        ('A'..).zip(item.choices()).partition(|(_, choice)| item.is_right(choice));
    html! {
        li {
            @for (letter, _) in right { b { (letter) ". " } }
            (code::inline(&item.explain))
            @for (letter, choice) in wrong {
                @if let Some(belief) = choice.belief.as_ref().and_then(|id| book.belief(id)) {
                    small { (letter) ". “" (code::inline(belief.belief.in_lang(lang))) "”" }
                }
            }
        }
    }
}
