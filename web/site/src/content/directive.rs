//! Finds what a directive such as `{{timeline seed}}` puts into a page.

use crate::{
    content::{
        book::Book,
        connections::Connections,
        facts::DIRECTIVES,
        files::Root,
        lesson::Lesson,
        level::Filed,
        prose::Directive,
        recipe::{self, Recipe, Results},
        sql::Statement,
    },
    problem::Problem,
};
use fencelab::wording::Lang;
use fencelab_lesson::{
    Words, bilingual,
    question::{Question, Quiz, interview::Interview},
};

/// What a directive stands for.
pub enum Shown<'a> {
    Timeline {
        name: &'a str,
        text: &'a str,
    },
    Prediction(&'a Question),
    Quiz(&'a Quiz),
    Level(&'a Filed),
    Interview(&'a Interview<Words>),
    Sql(&'a Statement),
    Connections(&'a Connections),
    Recipe(Recipe),
    Results(Results),
    /// The cards of the lesson.
    Cards,
    AllCards,
    /// Buttons to the first lesson and to the self-test.
    Start,
    Lessons,
    Questions,
    Field,
    Incidents,
}

/// Looks up a directive in the prose of a lesson.
///
/// # Errors
/// When there's no such directive, or nothing of that name.
pub fn resolve<'a>(
    Directive { name, argument, .. }: &'a Directive,
    lesson: &'a Lesson,
    book: &'a Book,
    lang: Lang,
) -> Result<Shown<'a>, Problem> {
    let missing = || {
        if !lesson.has_toml {
            return missing_without_toml(name, argument);
        }
        Problem::new(bilingual!(
            zh: "lesson.toml里没有叫{argument}的{name}：加上，或者改名字",
            en: "there is no {name} `{argument}` in lesson.toml: add it, or correct the name",
        ))
    };
    Ok(match (name.as_str(), argument.as_str()) {
        ("timeline", name) => {
            Shown::Timeline { name, text: lesson.timeline(name, lang).ok_or_else(missing)?.1 }
        }
        ("predict", name) => Shown::Prediction(lesson.predictions.get(name).ok_or_else(missing)?),
        ("quiz", name) => Shown::Quiz(lesson.quizzes.get(name).ok_or_else(missing)?),
        ("level", id) => Shown::Level(level(id, book)?),
        ("interview", "") if !lesson.has_toml => return Err(missing()),
        ("interview", "") => Shown::Interview(lesson.interview.as_ref().ok_or_else(|| {
            Problem::new(bilingual!(
                zh: "lesson.toml里没有[interview]：请加上",
                en: "there is no [interview] in lesson.toml: add it",
            ))
        })?),
        ("sql", name) => match lesson.connections.get(name) {
            Some(connections) => Shown::Connections(connections),
            None => Shown::Sql(lesson.statements.get(name).ok_or_else(missing)?),
        },
        ("recipe", name) => Shown::Recipe(recipe::read(name, &recipes(book))?),
        ("results", system) => Shown::Results(recipe::results(system, &recipes(book))?),
        ("cards", "") => Shown::Cards,
        ("cards", "all") => Shown::AllCards,
        ("start", "") => Shown::Start,
        ("lessons", "") => Shown::Lessons,
        ("questions", "") => Shown::Questions,
        ("field", "") => Shown::Field,
        ("incidents", "") => Shown::Incidents,
        _ => {
            return Err(Problem::new(bilingual!(
                zh: "没有“{name} {argument}”这个指令，可用的是{DIRECTIVES}。要原样显示，就用反引号括起来",
                en: "there is no directive `{name} {argument}`; there are {DIRECTIVES}. To show it as typed, put it between backticks",
            )));
        }
    })
}

/// The problem of a directive that names nothing, in a lesson that is only Markdown.
fn missing_without_toml(name: &str, argument: &str) -> Problem {
    let asked = format!("{name} {argument}");
    let asked = asked.trim_end();
    Problem::new(match name {
        "timeline" => bilingual!(
            zh: "这一课里没有叫{argument}的时间线：请在这里写一个`timeline`代码块",
            en: "there is no timeline `{argument}` in this lesson: write a `timeline` block here",
        ),
        "quiz" | "predict" => bilingual!(
            zh: "这一课里没有叫{argument}的题目：请在这里写一个`fencelab-quiz`代码块",
            en: "there is no question `{argument}` in this lesson: write a `fencelab-quiz` block here",
        ),
        _ => bilingual!(
            zh: "`{{{{{asked}}}}}`的内容要用TOML写：请在这个文件旁边新建lesson.toml",
            en: "what `{{{{{asked}}}}}` shows is written in TOML: create a lesson.toml beside this file",
        ),
    })
}

/// Where `recipes/` is. An author's own never get the notes and results of ours.
fn recipes(book: &Book) -> Root {
    if book.root.join("recipes").is_dir() { book.root.alone() } else { Root::course() }
}

/// The level with this id.
///
/// # Errors
/// When there's none.
pub fn level<'a>(id: &str, book: &'a Book) -> Result<&'a Filed, Problem> {
    book.levels.iter().find(|filed| filed.id() == id).ok_or_else(|| {
        Problem::new(bilingual!(
            zh: "没有叫{id}的关卡：加上levels/{id}.toml，或者改名字",
            en: "there is no level `{id}`: add levels/{id}.toml, or correct the name",
        ))
    })
}
