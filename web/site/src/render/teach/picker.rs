//! The list of what a course page can embed. `web/loader/teach/teach.ts` shows one lesson of it at a time.

use crate::{
    content::{
        book::Book,
        embed::{Embed, case_page},
        lesson::Lesson,
        prose::Directive,
    },
    render::{
        level_pages, public_address,
        teach::packages::{numbered_title, scored_count},
    },
};
use fencelab::{pick, say, wording::Lang};
use fencelab_lesson::question::{Kind, Question};
use maud::{Html, html};

/// A lesson's embeds, the self-tests, or the levels.
struct Group {
    title: String,
    offers: Vec<Offer>,
}

struct Offer {
    /// `LESSON` for a whole page, or `LESSON/NAME`.
    path: String,
    label: String,
    is_scored: bool,
}

impl Offer {
    fn new(path: String, kind: &str, title: &str, is_scored: bool, lang: Lang) -> Self {
        let note =
            if is_scored { "" } else { pick!(lang, zh: "（不计分）", en: " (no score)") };
        let label = say!(lang, zh: "{kind}{note}：{title}", en: "{kind}{note}: {title}");
        Self { path, label, is_scored }
    }

    fn address(&self) -> String {
        let folder = if self.path.contains('/') { "embed/" } else { "" };
        format!("../{folder}{}/", self.path)
    }
}

pub fn section(book: &Book, lang: Lang) -> Html {
    let groups = groups(book, lang);
    let default = groups.iter().position(|group| group.offers.iter().any(|offer| offer.is_scored));
    html! {
        section #embed data-embeds {
            h2 { (pick!(lang, zh: "放进你的课程页面", en: "Put it in your course page")) }
            (public_address::form(book, lang))
            label {
                (pick!(lang, zh: "从哪里选", en: "Choose from"))
                select name="group" autocomplete="off" {
                    @for (place, group) in groups.iter().enumerate() {
                        option selected[Some(place) == default] { (group.title) }
                    }
                }
            }
            label {
                (pick!(lang, zh: "放什么", en: "What to show"))
                select name="embed" autocomplete="off" {
                    @for group in &groups {
                        optgroup label=(group.title) {
                            @for offer in &group.offers {
                                @let is_self_test = book.self_tests().any(|test| test.id == offer.path);
                                option value=(offer.path) data-scored[offer.is_scored]
                                    data-retries[offer.is_scored && !is_self_test] { (offer.label) }
                            }
                        }
                    }
                }
            }
            p.first-answers-warning hidden {
                (pick!(lang,
                    zh: "下面的iframe把第一次作答存在学生的浏览器里。无痕窗口不让存，学生刷新后就能重答。这时页面会说明成绩不可信，分数也会带上trusted: false。上面的网页代码和课件包没有这个问题。",
                    en: "The frame below keeps first answers in the student's browser. A private window blocks that, so a student can reload and answer again. The frame then says that its score can't be trusted, and sends trusted: false. The snippet above and the packages don't have this gap."))
            }
            div.snippets {}
            p.hint {
                (pick!(lang,
                    zh: "Moodle、Canvas这类教学平台的编辑器通常会删掉脚本，请用第二段代码。Moodle只在“网页”“图书”等资源里保留iframe。要把分数记进成绩册，请用课件包。每次复制都会生成新的place，各处的答案分开保存，所以每放一处就复制一次。",
                    en: "Editors in Moodle, Canvas and other LMSs usually remove scripts. Use the second snippet there. Moodle keeps the frame only in places such as a Page or a Book. For scores in its gradebook, use a package. Each copy has a place of its own for its answers, so copy again for each page."))
            }
            div.preview role="region" tabindex="0" aria-label=(pick!(lang, zh: "预览", en: "Preview")) {}
            noscript {
                @for group in &groups {
                    h3 { (group.title) }
                    ul { @for offer in &group.offers { li { a href=(offer.address()) { (offer.label) } } } }
                }
            }
        }
    }
}

fn groups(book: &Book, lang: Lang) -> Vec<Group> {
    let whole = |lesson: &Lesson, kind| {
        let is_scored = scored_count(lesson, book, lang) > 0;
        Offer::new(lesson.id.clone(), kind, lesson.title.in_lang(lang), is_scored, lang)
    };

    let mut groups = Vec::new();
    for (number, lesson) in (1..).zip(book.course()) {
        let mut offers = questions(lesson, number, lang);
        offers.extend(quizzes(lesson, number, lang));
        offers.push(whole(lesson, pick!(lang, zh: "整课", en: "The whole lesson")));
        offers.extend(figures(lesson, number, lang));
        offers.sort_by_key(|offer| !offer.is_scored);
        groups.push(Group { title: numbered_title(lesson, book, lang), offers });
    }

    let self_test = pick!(lang, zh: "自测", en: "Self-test");
    let offers = book.self_tests().map(|lesson| whole(lesson, self_test)).collect();
    groups.push(Group { title: self_test.to_owned(), offers });

    let levels = book.levels.iter().map(|filed| Offer {
        path: format!("levels/{}", filed.id()),
        label: level_pages::name(filed, lang),
        is_scored: true,
    });
    groups.push(Group { title: level_pages::about(lang).0.to_owned(), offers: levels.collect() });

    groups.retain(|group| !group.offers.is_empty());
    groups
}

/// The questions on a lesson's page. Their numbers tell apart claims with the same words.
fn questions(lesson: &Lesson, number: usize, lang: Lang) -> Vec<Offer> {
    let quizzes = lesson.prose(lang).shown("quiz").filter_map(|id| lesson.quizzes.get(id));
    let mut offers = Vec::new();
    for (place, item) in (1..).zip(quizzes.flat_map(|quiz| &quiz.items)) {
        let path = format!("{}/{}", lesson.id, lesson.question_name(item));
        let kind = say!(lang, zh: "题{number}.{place}", en: "Question {number}.{place}");
        let is_scored = item.is_scored();
        offers.push(Offer::new(path, &kind, &opening(item, lang), is_scored, lang));
    }
    offers
}

/// The quizzes on a lesson's page that have several questions.
fn quizzes(lesson: &Lesson, number: usize, lang: Lang) -> Vec<Offer> {
    let mut offers = Vec::new();
    for (name, embed) in lesson.embeds().unwrap_or_default() {
        let Embed::Quiz(quiz) = embed else { continue };
        let count = quiz.items.len();
        if count > 1 && lesson.prose(lang).shown("quiz").any(|id| id == quiz.id) {
            let kind = say!(lang, zh: "测验{number}，共{count}题", en: "Quiz {number}, with {count} questions");
            let path = format!("{}/{name}", lesson.id);
            offers.push(Offer::new(path, &kind, &opening(&quiz.items[0], lang), true, lang));
        }
    }
    offers
}

/// The start of a question, or of its claim.
fn opening(item: &Question, lang: Lang) -> String {
    let words = match &item.kind {
        Kind::Claim(claim) => &claim.says,
        _ => &item.stem,
    };
    let text = words.in_lang(lang).replace('`', "");
    let most = match lang {
        Lang::Zh => 36,
        Lang::En => 80,
    };
    match text.char_indices().nth(most) {
        Some((end, _)) => format!("{}…", text[..end].trim_end()),
        None => text,
    }
}

/// The figures and guesses on a lesson's page, each under the title of its section.
fn figures(lesson: &Lesson, number: usize, lang: Lang) -> Vec<Offer> {
    let prose = lesson.prose(lang);
    let has_embed = |directive: &&Directive| !forms(lesson, directive, lang).is_empty();
    let shown: Vec<_> = prose.directives().filter(has_embed).collect();
    let section = |directive: &Directive| {
        let heading = prose.headings.iter().rfind(|heading| heading.line < directive.line);
        heading.map_or(lesson.title.in_lang(lang), |heading| heading.text.trim())
    };

    let mut offers: Vec<Offer> = Vec::new();
    for (place, directive) in (1..).zip(&shown) {
        let heading = section(directive);
        let shares_section = shown.iter().filter(|other| section(other) == heading).count() > 1;
        let figure = lesson.figure(&directive.argument).embedded();
        let block = lesson.block_figure(&directive.argument, lang);
        let ask_of_block = block.map(|(_, block)| block.setup.ask.as_str());
        let title = match figure.asks(lang).or(ask_of_block.filter(|ask| !ask.is_empty())) {
            Some(question) if shares_section => format!("{heading} · {question}"),
            _ => heading.to_owned(),
        };
        for (name, form) in forms(lesson, directive, lang) {
            let path = format!("{}/{name}", lesson.id);
            let kind =
                say!(lang, zh: "图{number}.{place}{form}", en: "Figure {number}.{place}{form}");
            if offers.iter().all(|offer| offer.path != path) {
                offers.push(Offer::new(path, &kind, &title, false, lang));
            }
        }
    }
    offers
}

/// The embeds of a directive's figure: each one's name, and what its label adds.
fn forms(lesson: &Lesson, directive: &Directive, lang: Lang) -> Vec<(String, &'static str)> {
    let name = &directive.argument;
    let mut forms = Vec::new();
    match directive.name.as_str() {
        "timeline" => forms.push((name.clone(), "")),
        "predict" => {
            forms.push((format!("predict-{name}"), pick!(lang, zh: "，先猜", en: " as a guess")));
        }
        "sql" if lesson.connections.contains_key(name) => {
            forms.push((case_page(name), pick!(lang, zh: "，SQL", en: " in SQL")));
        }
        _ => {}
    }
    if let Some((timeline, _)) = lesson.timeline_of(directive, lang)
        && !directive.steps.is_empty()
    {
        forms.push((case_page(timeline), pick!(lang, zh: "，分步", en: " with steps")));
    }
    forms
}
