//! The table of SCORM packages, and how to read what they report.

use crate::{
    content::{book::Book, lesson::Lesson, level},
    render::{course, package::Attempts},
};
use fencelab::{pick, wording::Lang};
use maud::{Html, html};

pub fn section(book: &Book, lang: Lang) -> Html {
    html! {
        section #packages {
            h2 { (pick!(lang, zh: "课件包：把成绩记到教学平台", en: "Packages, for scores in your LMS")) }
            p {
                (pick!(lang,
                    zh: "下载SCORM 1.2课件包，再上传到教学平台。成绩是答对的题占计分题的比例，一个关卡算一道题。",
                    en: "Download a SCORM 1.2 package, and upload it to your LMS. The score is the share of questions answered correctly, and a level counts as one."))
            }
            p.hint {
                (pick!(lang,
                    zh: "只算第一次作答时，请在教学平台里只允许尝试一次，并关掉预览，否则学生看过答案还能重来。在Moodle里，把“尝试次数”设为1，“禁用预览模式”设为“是”。",
                    en: "Where first answers count, allow only one attempt in your LMS, and turn its preview off. Otherwise students can see the answers and start again. In Moodle, set “Number of attempts” to 1, and “Disable preview mode” to Yes."))
            }
            table {
                thead { tr {
                    th scope="col" { (pick!(lang, zh: "下载", en: "Download")) }
                    th scope="col" { (pick!(lang, zh: "计分题数", en: "Scored questions")) }
                } }
                tbody { @for lesson in book.packaged() { (row(lesson, book, lang)) } }
            }
            (report(lang))
        }
    }
}

/// Of a lesson's two packages, the style sheet shows the one that the page's checkbox asks for.
fn row(lesson: &Lesson, book: &Book, lang: Lang) -> Html {
    let packages = Attempts::of(lesson);
    html! {
        tr {
            td {
                @for attempts in packages {
                    @let setting = (packages.len() > 1).then_some(attempts.as_text());
                    a href={ "../" (attempts.path(lesson)) } download data-package=[setting] {
                        (numbered_title(lesson, book, lang))
                    }
                }
            }
            td { (scored_count(lesson, book, lang)) }
        }
    }
}

/// `web/loader/frame/interactions.ts` writes these values.
fn report(lang: Lang) -> Html {
    html! {
        p {
            (pick!(lang,
                zh: "想知道全班有哪些误区，请看平台的答题明细：在Moodle里，是这个活动的“报表”下的Interactions report。每一格是学生第一次作答时选中的误区，或者",
                en: "To see what your class believes, open the activity's “Reports” in Moodle, and then “Interactions report”. Each response is a student's first answer: the mistaken belief that they chose, or else "))
            code translate="no" { "correct" }
            (pick!(lang, zh: "（答对）、", en: ", "))
            code translate="no" { "wrong" }
            (pick!(lang, zh: "（答错）、", en: " or "))
            code translate="no" { "dont-know" }
            (pick!(lang, zh: "（不知道）。请按人数统计，因为有的误区出现在好几道题里。", en: ". Count students, not responses, since some beliefs are in several questions."))
        }
    }
}

/// A lesson's title, after its number if it has one.
pub fn numbered_title(lesson: &Lesson, book: &Book, lang: Lang) -> String {
    let title = lesson.title.in_lang(lang);
    match course::position(lesson, book) {
        Some(position) => format!("{}. {title}", position.number),
        None => title.to_owned(),
    }
}

/// How many questions and levels a new attempt is scored on.
pub fn scored_count(lesson: &Lesson, book: &Book, lang: Lang) -> usize {
    let questions = lesson.asked().filter(|item| item.is_scored());
    questions.count() + level::shown_in(lesson, &book.levels, lang).count()
}
