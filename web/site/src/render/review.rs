//! The review page, its questions, and all cards as a file.

use crate::{
    content::{
        book::Book,
        lesson::Lesson,
        practice,
        topic::{self, Topic},
    },
    problem::Problem,
    render::{feedback, fingerprints, island},
};
use fencelab::{pick, wording::Lang};
use fencelab_lesson::{
    question::{Question, Quiz},
    review::{DAYS_MAX, ListedTopic},
};
use fencelab_playground::QuizData;
use maud::{Html, html};
use std::collections::BTreeMap;

/// The title and description of the page.
pub fn about(lang: Lang) -> (&'static str, &'static str) {
    match lang {
        Lang::Zh => ("复习", "看看哪些答对了，哪些还要再练。练习时会换题，或者换一组数字。"),
        Lang::En => {
            ("Review", "See what you got right, and practice the rest with other questions.")
        }
    }
}

/// The content of the page.
pub fn body(book: &Book, lang: Lang) -> Result<Html, Problem> {
    // The first picture is that of a reader without cards.
    let data = QuizData {
        topics: topic::all(book).iter().map(|topic| topic::view(topic.id, book)).collect(),
        home: Some("../".to_owned()),
        ..review_of(Vec::new(), book, lang)
    };
    let self_tests: Vec<&str> = book.self_tests().map(|test| test.id.as_str()).collect();
    Ok(html! {
        h1 { (about(lang).0) }
        (island::review(data)?)
        details.fl-folded-list.schedule {
            summary { (pick!(lang, zh: "多久复习一次", en: "When questions come back")) }
            p {
                (pick!(lang,
                    zh: "答对了，就隔更久再问：1、3、8、21、60天。猜对的，间隔不变。答错了，1天后再问。",
                    en: "Each time you're right, the gap grows: 1, 3, 8, 21, then 60 days. After a lucky guess, it stays the same. After a wrong answer, it's back to 1 day."))
            }
        }
        h2 { (pick!(lang, zh: "你的进度", en: "Your progress")) }
        p {
            (pick!(lang,
                zh: "进度只保存在这个浏览器里。换设备时，可以存成文件再导入。",
                en: "Your progress is only in this browser. To move it to another one, save it to a file."))
        }
        (fingerprints::of_book(book))
        div data-progress=(DAYS_MAX) data-self-tests=(self_tests.join(" ")) {}
        p {
            a href="cards.tsv" download=(format!("fencelab-{}.tsv", lang.as_tag())) {
                (pick!(lang, zh: "下载记忆卡片（可导入Anki）", en: "Download the cards for Anki"))
            }
        }
    })
}

fn review_of(items: Vec<Question<String>>, book: &Book, lang: Lang) -> QuizData {
    let data = QuizData::new("review", Quiz { id: "review".to_owned(), items }, lang);
    let interviews = book.lessons.iter().filter_map(|lesson| {
        Some((lesson.id.clone(), lesson.interview.as_ref()?.in_lang(lang).points))
    });
    let interviews = interviews.collect();
    QuizData { review: true, listed: Some(listed(book, lang)), interviews, ..data }
}

fn listed(book: &Book, lang: Lang) -> BTreeMap<String, ListedTopic> {
    let mut listed = BTreeMap::new();
    for Topic { id, name, lesson, .. } in topic::all(book) {
        let path = book.prose().find(|(_, page)| std::ptr::eq(*page, lesson)).map(|(path, _)| path);
        let page = feedback::whole_page(lesson, path.unwrap_or_default(), book, lang);
        let name = name.to_lang(lang);
        listed.insert(id.to_owned(), ListedTopic { name, page });
    }
    listed
}

/// The questions and their variants, for the page to choose from.
pub fn questions(book: &Book, lang: Lang) -> Result<QuizData, Problem> {
    let items = topic::questions(book).map(|item| item.in_lang(lang)).collect();
    let mut data = review_of(items, book, lang);
    data.variants = Some(data.quiz.items.iter().flat_map(practice::variants).collect());
    // A belief's card shows the question that has named it.
    let of_tests = book.self_tests().flat_map(Lesson::items);
    let unasked = of_tests.filter(|item| data.quiz.items.iter().all(|asked| asked.id != item.id));
    data.unasked = unasked.map(|item| item.in_lang(lang)).collect();
    feedback::add_to(&mut data, book)?;

    // The result shows a belief's figure, also where every option has one of its own.
    let beliefs = topic::all(book).into_iter().filter_map(|topic| topic.belief);
    feedback::add_figures(&mut data, beliefs.filter_map(feedback::figure_name), book)?;
    Ok(data)
}

/// All cards in Anki's format, one per line: front, back, and the lesson as a tag.
pub fn cards(book: &Book, lang: Lang) -> String {
    let mut text = "#separator:tab\n#html:false\n#tags column:3\n".to_owned();
    for lesson in &book.lessons {
        for card in &lesson.cards {
            let parts = [card.front.in_lang(lang), card.back.in_lang(lang), &lesson.id];
            let parts = parts.map(|part| part.replace(['\t', '\n'], " "));
            text += &(parts.join("\t") + "\n");
        }
    }
    text
}
