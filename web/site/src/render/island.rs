//! Islands: a first picture, drawn at build time, and the data that the page's script needs to make
//! it interactive.

use crate::{
    content::{
        book::{Author, Book},
        highlight,
        lesson::Lesson,
        level::{self, Filed, LevelKind},
        topic,
    },
    problem::Problem,
    render::{
        feedback, figure_data::figure_data, lang::html_lang, onward, self_test, steps::plain_list,
    },
};
use fencelab::{
    pick,
    sim::EventId,
    timeline::parse,
    wording::{self, Lang},
};
use fencelab_diagram::{controls::Setup, layout::FigureAxis};
use fencelab_lesson::{
    ChooseKind, Item, Quiz, Task, Words, question::interview::Interview, review::TopicView,
};
use fencelab_playground::{
    CaseStep, CheckSqlData, ConnectionsData, FigureProps, InterviewData, LabProps, LevelData,
    Onward, QuizData, QuizPurpose, ReviewData, cases::Case, still_challenge, still_check_sql,
    still_connections, still_figure, still_interview, still_lab, still_level, still_quiz,
};
use maud::{Markup, PreEscaped, html};
use serde_json::{Value, json};
use std::{collections::BTreeMap, rc::Rc};
use tokio::{runtime, task::LocalSet};

/// A timeline of a lesson as a figure for other sites.
///
/// # Errors
/// When the timeline lacks what its author chose.
pub fn embedded(lesson: &Lesson, name: &str, text: &str, lang: Lang) -> Result<Markup, Problem> {
    Ok(figure(&lesson.id, name, text, lesson.embedded_setup(name, text, lang)?, lang))
}

/// Fits a figure to its page. In the course and beside steps, the controls that few readers need are folded away.
pub fn placed(setup: Setup, page: &Lesson, book: &Book) -> Setup {
    let is_in_course = book.lessons.iter().any(|lesson| lesson.id == page.id);
    let has_case = page.cases(book.langs[0]).next().is_some();
    Setup { is_folded: is_in_course || has_case, ..setup }
}

/// A timeline as a figure.
pub fn figure(lesson: &str, name: &str, text: &str, setup: Setup, lang: Lang) -> Markup {
    case(lesson, name, text, setup, Vec::new(), lang)
}

/// A timeline as a figure with these steps, if there are any.
pub fn case(
    lesson: &str,
    name: &str,
    text: &str,
    mut setup: Setup,
    steps: Vec<CaseStep>,
    lang: Lang,
) -> Markup {
    setup.steps = steps.iter().map(|step| EventId(step.event)).collect();
    let data = figure_data(&setup, lesson, name, text, lang);
    let is_case = !setup.steps.is_empty();
    // Steps take a part of the width.
    let width = if is_case { 520.0 } else { FULL_WIDTH };
    let still = rendered(still_figure(FigureProps {
        width,
        ..figure_props(lesson, name, text, setup, steps, lang)
    }));
    html! {
        fencelab-timeline lang=(html_lang(lang)) name=(name) data-case[is_case] {
            (island(&still, &data, lang))
            noscript { (in_words(text, lang)) }
        }
    }
}

/// The width of a first picture, in pixels.
const FULL_WIDTH: f64 = 720.0;

fn figure_props(
    lesson: &str,
    name: &str,
    text: &str,
    setup: Setup,
    steps: Vec<CaseStep>,
    lang: Lang,
) -> FigureProps {
    FigureProps {
        lang,
        lesson: lesson.to_owned(),
        name: name.to_owned(),
        text: text.to_owned(),
        setup: Rc::new(setup),
        steps,
        width: FULL_WIDTH,
        now: None,
        is_retold: false,
        deciding: None,
        still: false,
    }
}

/// A timeline's whole story as plain HTML, which no script changes.
pub fn printed_case(
    name: &str,
    text: &str,
    mut setup: Setup,
    steps: Vec<CaseStep>,
    lang: Lang,
) -> Markup {
    setup.steps = steps.iter().map(|step| EventId(step.event)).collect();
    PreEscaped(rendered(still_figure(figure_props("printed", name, text, setup, steps, lang))))
}

/// The same for a figure of connections.
pub fn printed_connections(data: ConnectionsData) -> Markup {
    PreEscaped(rendered(still_connections(data)))
}

/// A timeline as text, and everything that happens in it, for readers without scripts.
fn in_words(text: &str, lang: Lang) -> Markup {
    let timeline = parse(text).timeline;
    let run = fencelab::run(&timeline);
    html! {
        pre translate="no" { (text.trim_end()) }
        table {
            @for event in &run.events {
                tr { td { (event.at) } td { (wording::event(event, &timeline.cast, lang)) } }
            }
        }
    }
}

/// A figure of connections.
pub fn connections(name: &str, data: ConnectionsData, lang: Lang) -> Markup {
    let json = json!(data);
    let is_case = !data.steps.is_empty();
    let still = rendered(still_connections(data));
    html! { fencelab-connections lang=(html_lang(lang)) name=(name) data-case[is_case] { (island(&still, &json, lang)) } }
}

/// The lab on its own page.
pub fn lab(text: &str, cases: Vec<Case>, lang: Lang) -> Markup {
    const NAME: &str = "lab";
    let data = json!({ "lang": lang, "lesson": NAME, "name": NAME, "text": text, "cases": cases });
    let props = LabProps {
        lang,
        lesson: NAME.to_owned(),
        name: NAME.to_owned(),
        text: text.to_owned(),
        opened: None,
        given: None,
        figure: None,
        syntax: None,
        cases: Some(Rc::new(cases)),
        short_pauses: false,
        still: false,
    };
    let still = rendered(still_lab(props));
    html! {
        fencelab-timeline lang=(html_lang(lang)) name=(NAME) data-lab="" {
            (island(&still, &data, lang))
        }
    }
}

/// A quiz. Its data is in a separate file, fetched when the quiz wakes up: in the page, it would
/// make many lessons larger than what a connection delivers at once.
pub fn quiz(lesson: &Lesson, quiz: &Quiz, lang: Lang) -> Markup {
    let mut data = first_picture(&lesson.id, &quiz.items, lang);
    if lesson.is_self_test {
        data.purpose = QuizPurpose::SelfTest(Rc::default());
    }
    asked(data, quiz_file(&quiz.id))
}

/// The review. Its first picture is that of a reader without cards.
pub fn review(review: ReviewData, topics: Vec<TopicView>, lang: Lang) -> Markup {
    let data = QuizData {
        purpose: QuizPurpose::Review(Rc::new(review)),
        topics,
        home: Some("../".to_owned()),
        ..first_picture("review", [], lang)
    };
    html! {
        fencelab-quiz.review lang=(html_lang(lang)) data-src="review.json" { (PreEscaped(rendered(still_quiz(data)))) }
    }
}

/// A question that is asked before its timeline is run. The figure that answers it takes its steps from the list, which
/// shows only on paper and without scripts.
///
/// # Errors
/// As [`DataFile::json`].
pub fn prediction(
    lesson: &Lesson,
    item: &Item,
    steps: &[CaseStep],
    lang: Lang,
) -> Result<Markup, Problem> {
    let setup = lesson.setup(figure_name(lesson, item), &item.timeline, lang)?;
    let (src, axis) = (prediction_file(&item.id), FigureAxis::of_text(&item.timeline, setup));
    Ok(html! {
        div.predict data-case[!steps.is_empty()] {
            (asked(QuizData { axis, ..first_picture(&lesson.id, [item], lang) }, src))
            @if !steps.is_empty() { (plain_list(steps)) }
        }
    })
}

/// One question alone. Its data is in the page: there's nothing else that it could delay.
///
/// # Errors
/// As [`DataFile::json`].
pub fn question(lesson: &Lesson, item: &Item, book: &Book, lang: Lang) -> Result<Markup, Problem> {
    let (data, axis) = match item.task {
        Task::Choose(ChooseKind::Predict, _) => {
            let setup = lesson.embedded_setup(figure_name(lesson, item), &item.timeline, lang)?;
            (
                prediction_data(lesson, item, &setup, book, lang)?,
                FigureAxis::of_text(&item.timeline, setup),
            )
        }
        _ => (quiz_data(&lesson.id, &alone(item), book, lang)?, FigureAxis::default()),
    };
    let still = rendered(still_quiz(QuizData { axis, ..first_picture(&lesson.id, [item], lang) }));
    Ok(html! {
        fencelab-quiz lang=(html_lang(lang)) data-lesson=(lesson.id) { (island(&still, &data, lang)) }
    })
}

/// A level that counts for a lesson, with its data in a separate file. Without a lesson, the data is in the page.
pub fn level(lesson: Option<&str>, filed: &Filed, book: &Book, lang: Lang) -> Markup {
    // The scripts find a lesson's level by this, and link to it.
    let id = lesson.map(|_| format!("Level-{}", filed.id()));
    let (src, lesson) = (lesson.map(|_| level_file(filed)), lesson.unwrap_or("levels"));
    let still = match &filed.kind {
        LevelKind::Review(level) => rendered(still_level(LevelData {
            lang,
            lesson: lesson.to_owned(),
            level: (**level).clone(),
            misconception: None,
            colours: highlight::of_level(level),
            onward: Onward::default(),
            after_pause: Onward::default(),
            is_run: book.author == Author::Project,
            home: None,
            hash: String::new(),
            still: true,
        })),
        LevelKind::Challenge(challenge) => rendered(still_challenge(challenge.view(lang), lang)),
    };
    html! {
        fencelab-level id=[id] lang=(html_lang(lang)) data-lesson=(lesson) data-src=[&src] {
            @if src.is_some() {
                (PreEscaped(still)) (without_script(lang))
            } @else {
                (island(&still, &level_data(lesson, filed, book, lang), lang))
            }
        }
    }
}

/// An interview question.
pub fn interview(lesson: &str, interview: &Interview<Words>, lang: Lang) -> Markup {
    let interview = interview.in_lang(lang);
    let data = json!({ "lang": lang, "lesson": lesson, "interview": interview });
    let lesson = lesson.to_owned();
    let still = rendered(still_interview(InterviewData { lang, lesson, interview, still: true }));
    html! { fencelab-interview lang=(html_lang(lang)) { (island(&still, &data, lang)) } }
}

/// The editor of "Check my SQL".
pub fn check_sql(data: CheckSqlData, lang: Lang) -> Markup {
    let json = json!(data);
    let still = rendered(still_check_sql(data));
    html! { fencelab-sql lang=(html_lang(lang)) { (island(&still, &json, lang)) } }
}

fn level_file(filed: &Filed) -> String {
    format!("{}.json", filed.question_id())
}

fn level_data(lesson: &str, filed: &Filed, book: &Book, lang: Lang) -> Value {
    let onward = onward::after_win(filed, lesson, book, lang);
    let mut data = json!({ "lang": lang, "lesson": lesson, "onward": onward });
    match &filed.kind {
        LevelKind::Challenge(challenge) => data["challenge"] = json!(challenge.view(lang)),
        LevelKind::Review(level) => {
            data["level"] = json!(level);
            data["colours"] = json!(highlight::of_level(level));
            data["afterPause"] = onward::after_pause(filed, lesson, book, lang);
            data["isRun"] = json!(book.author == Author::Project);
        }
    }
    data["misconception"] = json!(topic::of_level(filed, book));
    data
}

fn asked(data: QuizData, src: String) -> Markup {
    let lang = data.lang;
    html! {
        fencelab-quiz lang=(html_lang(lang)) data-lesson=(data.lesson) data-src=(src) {
            (PreEscaped(rendered(still_quiz(data))))
            (without_script(lang))
        }
    }
}

/// What the first picture of a quiz is drawn from.
fn first_picture<'a>(
    lesson: &str,
    items: impl IntoIterator<Item = &'a Item>,
    lang: Lang,
) -> QuizData {
    QuizData {
        lang,
        lesson: lesson.to_owned(),
        items: items.into_iter().map(|item| Rc::new(item.in_lang(lang))).collect(),
        topics: Vec::new(),
        beliefs: BTreeMap::new(),
        figures: BTreeMap::new(),
        home: None,
        axis: FigureAxis::default(),
        purpose: QuizPurpose::Lesson,
        shows_text: false,
        still: true,
    }
}

fn quiz_file(id: &str) -> String {
    format!("quiz-{id}.json")
}

fn prediction_file(id: &str) -> String {
    format!("predict-{id}.json")
}

/// A file with the data of an island, next to a lesson's page.
pub enum DataFile<'a> {
    Quiz(&'a Quiz),
    Prediction(&'a Item),
    Level(&'a Filed),
}

impl DataFile<'_> {
    pub fn name(&self) -> String {
        match self {
            Self::Quiz(quiz) => quiz_file(&quiz.id),
            Self::Prediction(item) => prediction_file(&item.id),
            Self::Level(filed) => level_file(filed),
        }
    }

    /// # Errors
    /// When a timeline lacks what its author chose for its figure.
    pub fn json(&self, lesson: &Lesson, book: &Book, lang: Lang) -> Result<String, Problem> {
        let data = match self {
            Self::Quiz(quiz) => {
                let mut data = quiz_data(&lesson.id, quiz, book, lang)?;
                if lesson.is_self_test {
                    data["selfTest"] = self_test::data(lesson, book, lang);
                }
                data
            }
            Self::Prediction(item) => {
                let setup = lesson.setup(figure_name(lesson, item), &item.timeline, lang)?;
                prediction_data(lesson, item, &placed(setup, lesson, book), book, lang)?
            }
            Self::Level(filed) => level_data(&lesson.id, filed, book, lang),
        };
        Ok(data.to_string())
    }
}

/// The data files of a lesson's quizzes and levels.
pub fn files<'a>(lesson: &'a Lesson, book: &'a Book, lang: Lang) -> Vec<DataFile<'a>> {
    let quizzes = lesson.quizzes.values().map(DataFile::Quiz);
    let predictions = lesson.predictions.values().map(DataFile::Prediction);
    let levels = level::shown_in(lesson, &book.levels, lang);
    let levels = levels.chain(level::former_of(lesson, &book.levels, lang)).map(DataFile::Level);
    quizzes.chain(predictions).chain(levels).collect()
}

/// Lists the questions and levels that a lesson has but doesn't show. An attempt that began with an earlier version may
/// need them (web/loader/frame/attempt-page.ts).
pub fn spare_questions(lesson: &Lesson, book: &Book, lang: Lang) -> Markup {
    let is_shown = |quiz: &Quiz| lesson.prose(lang).shown("quiz").any(|id| id == quiz.id);
    let mut spare = Vec::new();
    for quiz in lesson.quizzes.values().filter(|quiz| !is_shown(quiz)) {
        for item in quiz.in_lang(lang).items {
            spare.push(
                json!({ "id": item.id, "src": quiz_file(&quiz.id), "once": item.is_chosen() }),
            );
        }
    }
    for filed in level::former_of(lesson, &book.levels, lang) {
        spare.push(json!({ "id": filed.question_id(), "src": level_file(filed), "once": !filed.is_challenge() }));
    }
    html! { @if !spare.is_empty() { div hidden data-lesson=(lesson.id) data-spare=(Value::from(spare)) {} } }
}

/// The figure of the lesson that a prediction's timeline becomes once it's answered. Empty if there's none.
fn figure_name<'a>(lesson: &'a Lesson, prediction: &Item) -> &'a str {
    let found = lesson.timelines.iter().find(|(_, text)| **text == prediction.timeline);
    found.map_or("", |(name, _)| name)
}

fn prediction_data(
    lesson: &Lesson,
    item: &Item,
    setup: &Setup,
    book: &Book,
    lang: Lang,
) -> Result<Value, Problem> {
    let mut data = quiz_data(&lesson.id, &alone(item), book, lang)?;
    data["figure"] = figure_data(setup, &lesson.id, &item.id, &item.timeline, lang);
    data["axis"] = json!(FigureAxis::of_text(&item.timeline, setup.clone()));
    Ok(data)
}

fn quiz_data(lesson: &str, quiz: &Quiz, book: &Book, lang: Lang) -> Result<Value, Problem> {
    let data = json!({ "lang": lang, "lesson": lesson, "quiz": quiz.in_lang(lang) });
    feedback::added_to(data, &quiz.items, book, lang)
}

/// A quiz of one question.
fn alone(item: &Item) -> Quiz {
    Quiz { id: item.id.clone(), items: vec![item.clone()] }
}

/// The first picture, the island's data, and a note for readers whose scripts didn't run.
fn island(still: &str, data: &Value, lang: Lang) -> Markup {
    // In a script element, only `<` could end the data early.
    let data = data.to_string().replace('<', "\\u003c");
    html! {
        (PreEscaped(still))
        (without_script(lang))
        script type="application/json" { (PreEscaped(data)) }
    }
}

fn without_script(lang: Lang) -> Markup {
    html! {
        p.fl-note.fl-note-scripts hidden {
            (pick!(lang,
                zh: "页面的脚本没有运行，这里只能看，不能动手。",
                en: "The page's scripts didn't run, so you can read this but not use it."))
        }
    }
}

/// Renders a component once, to HTML.
fn rendered(future: impl Future<Output = String>) -> String {
    // A runtime that only runs tasks on this thread has nothing that could fail to start.
    match runtime::Builder::new_current_thread().build() {
        Ok(runtime) => LocalSet::new().block_on(&runtime, future),
        Err(_) => String::new(),
    }
}
