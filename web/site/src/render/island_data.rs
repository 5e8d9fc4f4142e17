//! The data of a lesson's quizzes and levels, and the files that bring it to a page.

use crate::{
    content::{
        book::{Author, Book},
        highlight,
        lesson::Lesson,
        level::{self, Filed, LevelKind},
        topic,
    },
    problem::Problem,
    render::{feedback, onward, self_test},
};
use fencelab::wording::Lang;
use fencelab_diagram::{controls::Setup, layout::FigureAxis};
use fencelab_lesson::question::{Question, Quiz};
use fencelab_playground::{ChallengeData, FigureProps, LevelData, QuizData};
use maud::{Html, html};
use serde::Serialize;
use serde_json::json;

/// Fits a figure to its page. In the course and beside steps, the controls that few readers need are folded away.
pub fn placed(setup: Setup, page: &Lesson, book: &Book) -> Setup {
    let is_in_course = book.lessons.iter().any(|lesson| lesson.id == page.id);
    let has_case = page.cases(book.langs[0]).next().is_some();
    Setup { is_folded: is_in_course || has_case, ..setup }
}

/// A lesson's quiz, without what follows its answers.
pub fn of_quiz(lesson: &Lesson, quiz: &Quiz, book: &Book, lang: Lang) -> QuizData {
    QuizData {
        self_test: lesson.is_self_test.then(|| self_test::data(lesson, book, lang)),
        ..QuizData::new(&lesson.id, quiz.in_lang(lang), lang)
    }
}

/// A lesson's quiz, with what follows its answers.
///
/// # Errors
/// When a timeline lacks what its author chose for its figure.
pub fn of_whole_quiz(
    lesson: &Lesson,
    quiz: &Quiz,
    book: &Book,
    lang: Lang,
) -> Result<QuizData, Problem> {
    let mut data = of_quiz(lesson, quiz, book, lang);
    if lesson.is_self_test && is_shown(quiz, lesson, lang) {
        data.unasked = self_test::former_questions(lesson, lang);
    }
    feedback::add_to(&mut data, book)?;
    Ok(data)
}

/// One question alone, without what follows its answers. `setup` is given the name and the text of the figure that answers a prediction.
///
/// # Errors
/// Those of `setup`.
pub fn of_question(
    lesson: &Lesson,
    question: &Question,
    setup: impl Fn(&str, &str) -> Result<Setup, Problem>,
    lang: Lang,
) -> Result<QuizData, Problem> {
    let quiz = Quiz { id: question.id.clone(), items: vec![question.in_lang(lang)] };
    let mut data = QuizData::new(&lesson.id, quiz, lang);
    if let Some(text) = question.timeline().filter(|_| !question.is_scored()) {
        let figure = lesson.timelines.iter().find(|(_, own)| *own == text);
        let setup = setup(figure.map_or("", |(name, _)| name), text)?;
        data.axis = Some(FigureAxis::of_text(text, setup.clone()));
        data.figure = Some(FigureProps::new(&lesson.id, &question.id, text, setup, lang));
    }
    Ok(data)
}

/// The same for a prediction in its lesson.
///
/// # Errors
/// When its timeline lacks what its author chose for its figure.
pub fn of_prediction(
    lesson: &Lesson,
    question: &Question,
    book: &Book,
    lang: Lang,
) -> Result<QuizData, Problem> {
    let setup = |name: &str, text: &str| Ok(placed(lesson.setup(name, text, lang)?, lesson, book));
    of_question(lesson, question, setup, lang)
}

/// The data of either kind of level.
#[derive(Serialize)]
#[serde(untagged)]
pub enum AnyLevelData {
    Review(Box<LevelData>),
    Challenge(Box<ChallengeData>),
}

/// A level as it's shown in the page with the id `lesson`.
pub fn of_level(lesson: &str, filed: &Filed, book: &Book, lang: Lang) -> AnyLevelData {
    let onward = onward::after_win(filed, lesson, book, lang);
    let misconception = topic::of_level(filed, book).map(str::to_owned);
    match &filed.kind {
        LevelKind::Review(level) => AnyLevelData::Review(Box::new(LevelData {
            lang,
            lesson: lesson.to_owned(),
            level: (**level).clone(),
            misconception,
            colours: highlight::of_level(level),
            onward,
            after_pause: onward::after_pause(filed, lesson, book, lang),
            is_run: book.author == Author::Project,
            home: None,
            hash: String::new(),
            still: true,
        })),
        LevelKind::Challenge(challenge) => AnyLevelData::Challenge(Box::new(ChallengeData {
            lang,
            lesson: lesson.to_owned(),
            challenge: challenge.view(lang),
            misconception,
            onward,
            home: None,
            linked: None,
            still: true,
        })),
    }
}

/// A file with the data of an island, next to a lesson's page.
pub enum DataFile<'a> {
    Quiz(&'a Quiz),
    Prediction(&'a Question),
    Level(&'a Filed),
}

impl DataFile<'_> {
    pub fn name(&self) -> String {
        match self {
            Self::Quiz(quiz) => format!("quiz-{}.json", quiz.id),
            Self::Prediction(question) => format!("predict-{}.json", question.id),
            Self::Level(filed) => format!("{}.json", filed.question_id()),
        }
    }

    /// # Errors
    /// When a timeline lacks what its author chose for its figure.
    pub fn json(&self, lesson: &Lesson, book: &Book, lang: Lang) -> Result<String, Problem> {
        let data = match self {
            Self::Quiz(quiz) => json!(of_whole_quiz(lesson, quiz, book, lang)?),
            Self::Prediction(question) => {
                let mut data = of_prediction(lesson, question, book, lang)?;
                feedback::add_to(&mut data, book)?;
                json!(data)
            }
            Self::Level(filed) => json!(of_level(&lesson.id, filed, book, lang)),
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

fn is_shown(quiz: &Quiz, lesson: &Lesson, lang: Lang) -> bool {
    lesson.prose(lang).shown("quiz").any(|id| id == quiz.id)
}

/// A question or a level that a page can show, but doesn't.
#[derive(Serialize)]
struct Spare {
    id: String,
    src: String,
    once: bool,
    /// The question that has its place on the page now.
    #[serde(skip_serializing_if = "Option::is_none")]
    successor: Option<String>,
}

/// Lists the questions and levels that a lesson has but doesn't show. An attempt that began with an earlier version may
/// need them (web/loader/frame/attempt-page.ts).
pub fn spare_questions(lesson: &Lesson, book: &Book, lang: Lang) -> Html {
    let others = lesson.quizzes.values().filter(|quiz| !is_shown(quiz, lesson, lang));
    let mut spare = spare_in(others, lesson, "");
    for filed in level::former_of(lesson, &book.levels, lang) {
        let src = DataFile::Level(filed).name();
        spare.push(Spare {
            id: filed.question_id(),
            src,
            once: !filed.is_challenge(),
            successor: None,
        });
    }
    spare_list(lesson, &spare)
}

/// The same for a page with one quiz. `folder` leads from there to the lesson's.
pub fn spare_beside(quiz: &Quiz, lesson: &Lesson, folder: &str) -> Html {
    let others = lesson.quizzes.values().filter(|other| other.id != quiz.id);
    spare_list(lesson, &spare_in(others, lesson, folder))
}

fn spare_in<'a>(
    quizzes: impl Iterator<Item = &'a Quiz>,
    lesson: &Lesson,
    folder: &str,
) -> Vec<Spare> {
    let mut spare = Vec::new();
    for quiz in quizzes {
        for question in &quiz.items {
            let mut asked = lesson.asked().map(|asked| &asked.id);
            let is_successor = |id: &&String| {
                **id != question.id && lesson.successors.lineage(id).contains(&question.id.as_str())
            };
            spare.push(Spare {
                id: question.id.clone(),
                src: format!("{folder}{}", DataFile::Quiz(quiz).name()),
                once: question.has_one_try(),
                successor: asked.find(is_successor).cloned(),
            });
        }
    }
    spare
}

fn spare_list(lesson: &Lesson, spare: &[Spare]) -> Html {
    html! { @if !spare.is_empty() { div hidden data-lesson=(lesson.id) data-spare=(json!(spare)) {} } }
}
