//! Questions as written in `lesson.toml`: predictions and quizzes.

mod choice;
mod file;
mod fix;
mod proofs;

pub use proofs::{ClaimFiles, FixFiles};

use crate::{
    content::{
        facts::fill,
        figure::{Figure, missing},
        folder::Folder,
        spot,
    },
    problem::Problem,
};
use fencelab::{timeline::parse, wording::Lang};
use fencelab_lesson::{
    Words, bilingual, has_name,
    question::{
        Change, Choice, Choose, ChooseKind, ChooseOption, Claim, Key, Kind, Order, Question, Quiz,
        TextRole,
    },
};
use file::QuestionFile;
use serde::Deserialize;
use std::collections::BTreeMap;

/// `[[predict]]`: a question that is asked before a timeline is run.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PredictFile {
    pub id: String,
    timeline: String,
    question: Words,
    facts: Option<bool>,
    choices: Vec<PredictedFile>,
    #[serde(default)]
    explain: Words,
    /// The name of the first section that can be read before the guess.
    pub covers_until: Option<String>,
    /// The timeline that it was published with, if the lesson now tells another story. Embeds keep that one.
    embed_timeline: Option<String>,
}

impl PredictFile {
    /// The prediction as other sites embed it, if that differs.
    pub fn embedded(&self) -> Option<Self> {
        Some(Self { timeline: self.embed_timeline.clone()?, ..self.clone() })
    }
}

#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
struct PredictedFile {
    text: Words,
    claim: String,
    belief: Option<String>,
    #[serde(default)]
    feedback: Words,
}

/// `[[quiz]]`
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct QuizFile {
    id: String,
    /// The `names` of all its questions.
    #[serde(default)]
    names: BTreeMap<String, Words>,
    items: Vec<QuestionFile>,
}

impl QuizFile {
    /// Its questions join the quiz with the same id, if there is one.
    pub fn add_to(self, quizzes: &mut Vec<Self>) {
        let Some(same) = quizzes.iter_mut().find(|quiz| quiz.id == self.id) else {
            return quizzes.push(self);
        };
        same.names.extend(self.names);
        same.items.extend(self.items);
    }

    /// The id of each question that has been replaced, with that of its successor.
    pub fn successors(&self) -> impl Iterator<Item = (String, String)> {
        self.items.iter().filter_map(|item| Some((item.id.clone(), item.replaced_by.clone()?)))
    }
}

/// Reads a prediction about one of the lesson's timelines.
pub fn predict(
    folder: &Folder<'_>,
    predict: PredictFile,
    figures: &BTreeMap<String, Figure>,
    timelines: &BTreeMap<String, String>,
) -> Result<Question, Problem> {
    let PredictFile { id, timeline, question, facts, choices, explain, .. } = predict;
    let place = || spot::of(&folder.file(), &id);
    let text = timelines.get(&timeline).ok_or_else(|| {
        Problem::new(bilingual!(
            zh: "没有叫“{timeline}”的时间线：写到[timelines]里",
            en: "there is no timeline `{timeline}`: add it to [timelines]",
        ))
        .at(place())
    })?;

    let options = choices.into_iter().enumerate().map(|(place, file)| {
        let PredictedFile { text, claim, belief, feedback } = file;
        let choice = Choice::new(place.to_string(), text, feedback, belief);
        ChooseOption::new(choice, Key::Expects(claim))
    });
    let mut choose = Choose {
        kind: ChooseKind::Predict,
        timeline: Some(text.clone()),
        names: figures.get(&timeline).map(Figure::names).unwrap_or_default(),
        options: options.collect(),
        ..Choose::default()
    };
    if facts != Some(false) {
        choose.list_facts();
    }

    let guess = Question { stem: question, explain, ..Question::new(&id, Kind::Choose(choose)) };
    filled_in(&guess, timelines, folder.langs).map_err(|why| why.at(place()))
}

/// Reads a quiz, with the texts of its timelines. `claims` gets the proofs of its claims.
pub fn quiz(
    folder: &Folder<'_>,
    QuizFile { id, names, items }: QuizFile,
    claims: &mut BTreeMap<String, ClaimFiles>,
) -> Result<Quiz, Problem> {
    let items = items.into_iter().map(|file| question(folder, file, &names, claims));
    let items = Problem::gather(items)?;
    let is_unused = |name: &&String| !items.iter().any(|question| uses_name(question, name));
    if let Some(name) = names.keys().find(is_unused) {
        return Err(missing(name).at(spot::of(&folder.file(), &id)));
    }
    Ok(Quiz { id, items })
}

fn question(
    folder: &Folder<'_>,
    file: QuestionFile,
    names_of_quiz: &BTreeMap<String, Words>,
    claims: &mut BTreeMap<String, ClaimFiles>,
) -> Result<Question, Problem> {
    let own_names = file.names.clone();
    let lists_facts = file.facts != Some(false);
    let mut question = file.read(folder, claims)?;
    let id = question.id.clone();
    let place = || spot::of(&folder.file(), &id);

    if let Some(name) = own_names.keys().find(|name| !uses_name(&question, name)) {
        return Err(missing(name).at(place()));
    }
    let inherited = names_of_quiz
        .iter()
        .filter(|(name, _)| !own_names.contains_key(*name) && uses_name(&question, name));
    let all = own_names.iter().chain(inherited);
    let all = all.map(|(name, words)| (name.clone(), words.clone())).collect();
    match &mut question.kind {
        Kind::Choose(Choose { names, .. })
        | Kind::Change(Change { names, .. })
        | Kind::Order(Order { names, .. }) => *names = all,
        Kind::Claim(Claim { code, .. }) => {
            *code = Words::of(|lang| code.in_lang(lang).trim_end().to_owned());
        }
    }
    if let Kind::Choose(choose) = &mut question.kind
        && lists_facts
    {
        choose.list_facts();
    }

    let timeline = question.timeline().cloned().unwrap_or_default();
    let timelines = BTreeMap::from([("it".to_owned(), timeline)]);
    filled_in(&question, &timelines, folder.langs).map_err(|why| why.at(place()))
}

fn uses_name(question: &Question, name: &str) -> bool {
    timelines(question).iter().any(|text| has_name(&parse(text).timeline.cast, name))
}

/// The timelines that a question draws.
pub fn timelines(question: &Question) -> Vec<String> {
    match &question.kind {
        Kind::Choose(choose) => {
            let refutations = choose.options.iter().flat_map(|option| &option.refute);
            choose.timelines().chain(refutations).cloned().collect()
        }
        Kind::Claim(_) => Vec::new(),
        Kind::Change(change) => {
            change.controls.versions.iter().map(|version| version.timeline.clone()).collect()
        }
        Kind::Order(order) => vec![order.timeline_of(&order.listed())],
    }
}

/// Gives each text of a question its language, and fills in numbers from runs.
fn filled_in(
    question: &Question,
    timelines: &BTreeMap<String, String>,
    langs: &[Lang],
) -> Result<Question, Problem> {
    question.try_map(|role, written| {
        // In a Chinese site, a plain text in TOML is Chinese.
        let words = match langs {
            [Lang::Zh] if written.zh.is_empty() => Words::only(Lang::Zh, written.in_lang(Lang::Zh)),
            _ => written.clone(),
        };
        // A claim has no run to take facts from, and its words may quote a template.
        if role == TextRole::Verbatim || matches!(question.kind, Kind::Claim(_)) {
            return Ok(words);
        }
        Ok(Words {
            zh: fill(&words.zh, timelines, Lang::Zh)?,
            en: fill(&words.en, timelines, Lang::En)?,
        })
    })
}
