//! What the page of a self-test has besides a lesson's parts: its key for paper, and the way on from its result.

use crate::{
    content::{book::Book, lesson::Lesson},
    render::{code, package::Attempts},
};
use fencelab::{pick, wording::Lang};
use fencelab_lesson::{
    question::Question,
    record::{StoredAnswer, TestForm},
};
use fencelab_playground::{Onward, SelfTestData};
use maud::{Html, html};

pub fn data(test: &Lesson, book: &Book, lang: Lang) -> SelfTestData {
    let label = pick!(lang, zh: "去闯关，在代码里找bug →", en: "Find the bugs in the levels →");
    let onward = (!book.levels.is_empty()).then(|| Onward::to("levels/", label));
    let first = book.self_tests().find(|first| test.follows.as_ref() == Some(&first.id));
    SelfTestData {
        form: form(test),
        first_form: first.map(form),
        onward,
        ..SelfTestData::default()
    }
}

fn form(test: &Lesson) -> TestForm {
    let oldest = |item: &Question| test.successors.lineage(&item.id).pop().map(str::to_owned);
    let key = |item: &Question| {
        (item.id.clone(), StoredAnswer::new(item, &item.right_answer(), false).given)
    };
    TestForm {
        id: test.id.clone(),
        current: test.asked().map(|item| item.id.clone()).collect(),
        original: test.asked().filter_map(oldest).collect(),
        keys: test.items().map(key).collect(),
    }
}

/// The questions that only an earlier attempt can have.
pub fn former_questions(test: &Lesson, lang: Lang) -> Vec<Question<String>> {
    let former = test.items().filter(|item| test.asked().all(|asked| asked.id != item.id));
    former.map(|item| item.in_lang(lang)).collect()
}

/// Follows the prose on the site. A package has no key, and says by itself which answers score.
pub fn ending(test: &Lesson, book: &Book, lang: Lang) -> Html {
    html! {
        div hidden data-attempts=(Attempts::First.as_text()) {}
        section.answer-key #Print hidden {
            h2 { (pick!(lang, zh: "答案：", en: "Key: ")) (test.title.in_lang(lang)) }
            p { (pick!(lang, zh: "小字是每个错误选项背后的误区。请单面打印，这一页不要发给学生。", en: "Below each answer are the beliefs behind the wrong options. Print single-sided, and keep this page to yourself.")) }
            ol { @for item in test.asked() { (key(&item.in_lang(lang), book, lang)) } }
        }
    }
}

fn key(item: &Question<String>, book: &Book, lang: Lang) -> Html {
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
