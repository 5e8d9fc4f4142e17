//! Islands: a first picture, drawn at build time, and the data that the page's script needs to make
//! it interactive. Both come from the same properties. A picture that can't be drawn fails the build.

use crate::{
    content::{book::Book, lesson::Lesson, level::Filed},
    problem::Problem,
    render::{
        feedback,
        island_data::{self, AnyLevelData, DataFile},
        lang::html_lang,
        steps::plain_list,
    },
};
use fencelab::{
    pick,
    timeline::parse,
    wording::{self, Lang},
};
use fencelab_diagram::controls::Setup;
use fencelab_lesson::{
    Words, bilingual,
    question::{Question, Quiz, interview::Interview},
};
use fencelab_playground::{
    CaseStep, ChallengeIsland, CheckSqlData, CheckSqlIsland, ConnectionsData, ConnectionsIsland,
    FigureIsland, FigureProps, InterviewData, InterviewIsland, LabIsland, LabProps, LevelIsland,
    MachinesIsland, QuizData, QuizIsland, cases::Case,
};
use maud::{Html, html};
use serde::Serialize;
use serde_json::json;
use std::{any::type_name, rc::Rc};
use tokio::{runtime, task::LocalSet};
use yew::{BaseComponent, LocalServerRenderer};

/// The width of a first picture, in pixels.
const FULL_WIDTH: f64 = 720.0;
/// Steps take a part of that.
const WIDTH_BESIDE_STEPS: f64 = 520.0;

/// A timeline as a figure, which is a case if it has steps or captions.
pub fn figure(props: FigureProps) -> Result<Html, Problem> {
    if props.setup.has_machines {
        return machines(&props);
    }
    let props = with_captions(props);
    let lang = props.lang;
    let has_captions = props.setup.uses_captions && !props.setup.hides_outcome;
    let is_case = !props.steps.is_empty() || has_captions;
    let width = if is_case { WIDTH_BESIDE_STEPS } else { FULL_WIDTH };
    let picture = rendered::<FigureIsland>(FigureProps { width, still: true, ..props.clone() })?;
    let is_untold = props.setup.hides_outcome;
    Ok(html! {
        fencelab-timeline class=[is_untold.then_some("fl-untold")] lang=(html_lang(lang)) name=(props.name) data-case[is_case] data-untold[is_untold] {
            (picture) (script(&props, lang))
            @if !is_untold { noscript { (in_words(&props.text, lang)) } }
        }
    })
}

fn machines(props: &FigureProps) -> Result<Html, Problem> {
    let picture = rendered::<MachinesIsland>(FigureProps { still: true, ..props.clone() })?;
    Ok(html! {
        fencelab-machines lang=(html_lang(props.lang)) name=(props.name) { (picture) (script(props, props.lang)) }
    })
}

/// Makes the text's captions the steps of a figure, unless its lesson has a list of steps for it.
fn with_captions(mut props: FigureProps) -> FigureProps {
    let has_captions = !parse(&props.text).figure().captions.is_empty();
    Rc::make_mut(&mut props.setup).uses_captions = has_captions && props.steps.is_empty();
    props
}

/// A timeline's whole story as plain HTML, which no script changes.
pub fn printed_case(
    name: &str,
    text: &str,
    setup: Setup,
    steps: Vec<CaseStep>,
    lang: Lang,
) -> Result<Html, Problem> {
    let props =
        with_captions(FigureProps::new("printed", name, text, setup, lang).with_steps(steps));
    rendered::<FigureIsland>(FigureProps { width: FULL_WIDTH, still: true, ..props })
}

/// The same for a figure of connections.
pub fn printed_connections(data: ConnectionsData) -> Result<Html, Problem> {
    rendered::<ConnectionsIsland>(ConnectionsData { still: true, ..data }.into())
}

/// A timeline as text, and everything that happens in it, for readers without scripts.
fn in_words(text: &str, lang: Lang) -> Html {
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
pub fn connections(name: &str, data: ConnectionsData, lang: Lang) -> Result<Html, Problem> {
    let script = script(&data, lang);
    let is_case = !data.steps.is_empty();
    let picture = printed_connections(data)?;
    Ok(
        html! { fencelab-connections lang=(html_lang(lang)) name=(name) data-case[is_case] { (picture) (script) } },
    )
}

/// The lab on its own page.
pub fn lab(text: &str, cases: Vec<Case>, lang: Lang) -> Result<Html, Problem> {
    const NAME: &str = "lab";
    let cases = Some(Rc::new(cases));
    let props = LabProps { cases, still: true, ..LabProps::new(NAME, NAME, text, lang) };
    let script = script(&props, lang);
    let picture = rendered::<LabIsland>(props)?;
    Ok(
        html! { fencelab-timeline lang=(html_lang(lang)) name=(NAME) data-lab="" { (picture) (script) } },
    )
}

/// A quiz. Its data is in a separate file, fetched when the quiz wakes up: in the page, it would
/// make many lessons larger than what a connection delivers at once.
pub fn quiz(lesson: &Lesson, quiz: &Quiz, book: &Book, lang: Lang) -> Result<Html, Problem> {
    asked(island_data::of_quiz(lesson, quiz, book, lang), &DataFile::Quiz(quiz))
}

/// A quiz alone, with its data in the page. An attempt that began with other questions also needs the lesson's file, to
/// which `folder` leads.
pub fn quiz_alone(
    folder: &str,
    lesson: &Lesson,
    quiz: &Quiz,
    book: &Book,
    lang: Lang,
) -> Result<Html, Problem> {
    let data = island_data::of_whole_quiz(lesson, quiz, book, lang)?;
    let script = script(&data, lang);
    Ok(html! {
        fencelab-quiz lang=(html_lang(lang)) data-lesson=(lesson.id) data-src={ (folder) (DataFile::Quiz(quiz).name()) } {
            (quiz_picture(data)?) (script)
        }
    })
}

/// A question that is asked before its timeline is run. The figure that answers it takes its steps from the list, which
/// shows only on paper and without scripts.
pub fn prediction(
    lesson: &Lesson,
    question: &Question,
    steps: &[CaseStep],
    book: &Book,
    lang: Lang,
) -> Result<Html, Problem> {
    let data = island_data::of_prediction(lesson, question, book, lang)?;
    // Nobody can answer on paper, so web/loader/page/view.ts adds this for printing.
    let solved = data.figure.as_ref().map(|figure| {
        let setup = Setup::clone(&figure.setup);
        printed_case(&question.id, &figure.text, setup, steps.to_vec(), lang)
    });
    let solved = solved.transpose()?;
    Ok(html! {
        div.predict data-case[!steps.is_empty()] {
            (asked(data, &DataFile::Prediction(question))?)
            @if !steps.is_empty() { (plain_list(steps)) }
            @if let Some(solved) = solved { template { div.solved-guess { (solved) } } }
        }
    })
}

fn asked(data: QuizData, file: &DataFile<'_>) -> Result<Html, Problem> {
    let lang = data.lang;
    let lesson = data.lesson.clone();
    Ok(html! {
        fencelab-quiz lang=(html_lang(lang)) data-lesson=(lesson) data-src=(file.name()) {
            (quiz_picture(data)?) (without_script(lang))
        }
    })
}

/// The review.
pub fn review(data: QuizData) -> Result<Html, Problem> {
    let lang = html_lang(data.lang);
    Ok(html! { fencelab-quiz.review lang=(lang) data-src="review.json" { (quiz_picture(data)?) } })
}

/// One question alone. Its data is in the page: there's nothing else that it could delay.
pub fn question(
    lesson: &Lesson,
    question: &Question,
    book: &Book,
    lang: Lang,
) -> Result<Html, Problem> {
    let setup = |name: &str, text: &str| lesson.embedded_setup(name, text, lang);
    let mut data = island_data::of_question(lesson, question, setup, lang)?;
    feedback::add_to(&mut data, book)?;
    quiz_with_data(data)
}

/// A quiz whose data is all in the page.
pub fn quiz_with_data(data: QuizData) -> Result<Html, Problem> {
    let lang = data.lang;
    let lesson = data.lesson.clone();
    let script = script(&data, lang);
    Ok(
        html! { fencelab-quiz lang=(html_lang(lang)) data-lesson=(lesson) { (quiz_picture(data)?) (script) } },
    )
}

fn quiz_picture(data: QuizData) -> Result<Html, Problem> {
    rendered::<QuizIsland>(QuizData { still: true, ..data }.into())
}

/// A level that counts for a lesson, with its data in a separate file. Without a lesson, the data is in the page.
pub fn level(
    lesson: Option<&str>,
    filed: &Filed,
    book: &Book,
    lang: Lang,
) -> Result<Html, Problem> {
    // The scripts find a lesson's level by this, and link to it.
    let id = lesson.map(|_| format!("Level-{}", filed.id()));
    let src = lesson.map(|_| DataFile::Level(filed).name());
    let lesson = lesson.unwrap_or("levels");

    let data = island_data::of_level(lesson, filed, book, lang);
    let script = if src.is_some() { without_script(lang) } else { script(&data, lang) };
    let picture = match data {
        AnyLevelData::Review(data) => rendered::<LevelIsland>((*data).into())?,
        AnyLevelData::Challenge(data) => rendered::<ChallengeIsland>((*data).into())?,
    };
    Ok(html! {
        fencelab-level id=[id] lang=(html_lang(lang)) data-lesson=(lesson) data-src=[&src] { (picture) (script) }
    })
}

/// An interview question.
pub fn interview(lesson: &str, interview: &Interview<Words>, lang: Lang) -> Result<Html, Problem> {
    let interview = interview.in_lang(lang);
    let data = InterviewData { lang, lesson: lesson.to_owned(), interview, still: true };
    let script = script(&data, lang);
    let picture = rendered::<InterviewIsland>(data.into())?;
    Ok(html! { fencelab-interview lang=(html_lang(lang)) { (picture) (script) } })
}

/// The editor of "Check my SQL".
pub fn check_sql(data: CheckSqlData, lang: Lang) -> Result<Html, Problem> {
    let script = script(&data, lang);
    let picture = rendered::<CheckSqlIsland>(data.into())?;
    Ok(html! { fencelab-sql lang=(html_lang(lang)) { (picture) (script) } })
}

/// The island's data, after a note for readers whose scripts didn't run.
fn script(data: &impl Serialize, lang: Lang) -> Html {
    // In a script element, only `<` could end the data early.
    let data = json!(data).to_string().replace('<', "\\u003c");
    html! { (without_script(lang)) script type="application/json" { (Html::from_already_escaped(data)) } }
}

fn without_script(lang: Lang) -> Html {
    html! {
        p.fl-note.fl-note-scripts hidden {
            (pick!(lang,
                zh: "页面的脚本没有运行，这里只能看，不能动手。",
                en: "The page's scripts didn't run, so you can read this but not use it."))
        }
    }
}

/// Renders a component once, to HTML.
fn rendered<Island: BaseComponent>(props: Island::Properties) -> Result<Html, Problem> {
    let island = type_name::<Island>();
    let runtime = runtime::Builder::new_current_thread().build().map_err(|error| {
        Problem::new(
            bilingual!(zh: "{island}画不出来：{error}", en: "{island} can't be drawn: {error}"),
        )
    })?;

    let renderer = LocalServerRenderer::<Island>::with_props(props).hydratable(false);
    let html = LocalSet::new().block_on(&runtime, renderer.render());
    if html.is_empty() {
        return Err(Problem::new(
            bilingual!(zh: "{island}画出来是空的", en: "{island} has drawn nothing"),
        ));
    }
    Ok(Html::from_already_escaped(html))
}

#[cfg(test)]
mod tests {
    use yew::prelude::*;

    #[component]
    fn Blank() -> Html {
        Html::default()
    }

    #[test]
    fn an_empty_island_is_not_published() {
        let problem = super::rendered::<Blank>(()).expect_err("it's empty");
        assert!(problem.to_string().contains("Blank has drawn nothing"), "{problem}");
    }
}
