//! The review page, its questions, and all cards as a file.

use crate::{
    content::{
        book::Book,
        lesson::Lesson,
        practice,
        topic::{self, Topic},
    },
    problem::Problem,
    render::{code, feedback, lang::html_lang},
};
use fencelab::{pick, wording::Lang};
use fencelab_lesson::{DAYS_MAX, ItemView, feedback::Section, interview::missed_point};
use maud::{Markup, html};
use serde_json::{Value, json};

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
pub fn body(book: &Book, lang: Lang) -> Markup {
    let (title, about) = about(lang);
    html! {
        h1 { (title) }
        div.short { p.standing { (about) } }
        fencelab-quiz.review lang=(html_lang(lang)) data-src="review.json" {}
        div data-review {
            p.practice {}
            section data-ideas="held" {
                h2 { (pick!(lang, zh: "再练一练", en: "Worth another try")) }
                p { (pick!(lang,
                    zh: "这些你在题目或关卡里答错了、是猜对的，或者在面试题里没讲到。练习时答对，就从这里移走。",
                    en: "You missed these in a question or a level, guessed, or left them out of your interview answer. Get one right in practice, and it leaves this list.")) }
                ul {}
            }
            section data-ideas="known" {
                h2 { (pick!(lang, zh: "你答对的", en: "What you got right")) }
                ul {}
            }
            details data-ideas="new" {
                summary { (pick!(lang, zh: "还没做过的", en: "Not tried yet")) }
                ul { @for topic in &topic::all(book) { (idea(topic, book, lang)) } }
            }
        }
        h2 { (pick!(lang, zh: "多久复习一次", en: "When questions come back")) }
        p.nothing-due { (pick!(lang,
            zh: "答过的题到期后，会自动出现在本页开头。",
            en: "Questions come back at the top of this page when they're due.")) }
        p {
            @if !book.beliefs.is_empty() {
                (pick!(lang, zh: "每次都换一道题。", en: "You get a different question each time. "))
            }
            (pick!(lang,
                zh: "答对了，就隔更久再问：1、3、8、21、60天。猜对的，间隔不变。答错了，1天后再问。",
                en: "Each time you're right, the gap grows: 1, 3, 8, 21, then 60 days. After a lucky guess, it stays the same. After a wrong answer, it's back to 1 day."))
        }
        h2 { (pick!(lang, zh: "你的进度", en: "Your progress")) }
        p {
            (pick!(lang,
                zh: "进度只保存在这个浏览器里。换设备时，可以存成文件再导入。",
                en: "Your progress is only in this browser. To move it to another one, save it to a file."))
        }
        div data-progress=(DAYS_MAX) {}
        p {
            a href="cards.tsv" download=(format!("fencelab-{}.tsv", lang.as_tag())) {
                (pick!(lang, zh: "下载记忆卡片（可导入Anki）", en: "Download the cards for Anki"))
            }
        }
    }
}

/// A topic with its page. To a reader who chose an option that states its belief, the page's script shows that belief
/// and the section that explains it.
fn idea(Topic { id, name, belief, lesson }: &Topic<'_>, book: &Book, lang: Lang) -> Markup {
    let view = topic::view(id, book);
    let stated = belief.filter(|_| !view.stated_by.is_empty());
    let path = book.prose().find(|(_, page)| std::ptr::eq(*page, *lesson)).map(|(path, _)| path);
    let page =
        Section { address: path.unwrap_or_default(), title: lesson.title.in_lang(lang).to_owned() };
    html! {
        li data-belief=(id) data-retired[view.is_retired] hidden[view.is_retired] {
            (code::inline(name.in_lang(lang)))
            @if let Some(belief) = stated {
                small hidden data-stated-by=(view.stated_by.join(" ")) {
                    (pick!(lang, zh: "你的答案背后是一个常见误区：", en: "Your answer points to a common belief: "))
                    "“" (code::inline(belief.belief.in_lang(lang))) "”"
                }
            }
            @for asking in &book.lessons { (points(id, asking, lang)) }
            a href={ "../" (page.address) } { (page.title) }
            @if let Some(belief) = stated {
                @let section = feedback::section(belief, book, lang).unwrap_or(page);
                a hidden data-explains href={ "../" (section.address) } { (section.title) }
            }
        }
    }
}

/// The points of a lesson's interview that are about this topic. The page's script shows the one that the reader missed.
fn points(topic: &str, lesson: &Lesson, lang: Lang) -> Markup {
    let points = lesson.interview.iter().flat_map(|interview| &interview.points);
    html! {
        @for point in points.filter(|point| point.misconception == topic) {
            small hidden data-missed=(missed_point(&lesson.id, &point.id)) {
                (pick!(lang, zh: "面试题里，你漏了这一点：", en: "Your interview answer left this out: "))
                "“" (code::inline(point.text.in_lang(lang))) "”"
            }
        }
    }
}

/// All questions of all pages and their variants, for the page to choose from.
pub fn questions(book: &Book, lang: Lang) -> Result<Value, Problem> {
    let items: Vec<ItemView> = topic::questions(book).map(|item| item.in_lang(lang)).collect();
    let data = json!({
        "lang": lang,
        "lesson": "review",
        "review": true,
        "quiz": { "id": "review", "items": items },
        "variants": items.iter().flat_map(practice::variants).collect::<Vec<_>>(),
    });
    feedback::added_to(data, topic::questions(book), book, lang)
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
