//! Questions as written in `lesson.toml`: predictions and quizzes. Each kind has exactly the fields
//! that it needs.

use crate::content::figure::{Figure, missing};
use crate::{
    content::{facts::fill, folder::Folder, memo::Memo, spot},
    problem::Problem,
};
use fencelab::{timeline::parse, wording::Lang};
use fencelab_lesson::{
    Change, ChangeKind, Choice, ChooseKind, Controls, Dragged, Item, Kind, MARKED_RIGHT, Offer,
    Order, Quiz, Step, Task, Words, has_name, plan, words,
};
use serde::Deserialize;
use std::collections::BTreeMap;

static PLANNED: Memo<Result<Controls<Words>, Words>> = Memo::new();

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
}

/// `[[quiz]]`
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct QuizFile {
    id: String,
    /// The `names` of all its questions.
    #[serde(default)]
    names: BTreeMap<String, Words>,
    items: Vec<ItemFile>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ItemFile {
    id: String,
    misconception: Option<String>,
    #[serde(default = "choice")]
    kind: String,
    timeline: Option<String>,
    /// Other names for what its timelines have, as in a figure.
    #[serde(default)]
    names: BTreeMap<String, Words>,
    stem: Words,
    facts: Option<bool>,
    #[serde(default)]
    explain: Words,
    goal: Option<String>,
    choices: Option<Vec<ChoiceFile>>,
    keep: Option<Vec<String>>,
    solution: Option<String>,
    smallest: Option<Words>,
    drag: Option<Dragged>,
    options: Option<Vec<Offer>>,
    steps: Option<Vec<StepFile>>,
    hint: Option<Words>,
}

fn choice() -> String {
    Kind::Choice.as_text().to_owned()
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ChoiceFile {
    id: String,
    text: Words,
    timeline: Option<String>,
    claim: Option<String>,
    /// Only in a question without a timeline, where nothing can be run.
    #[serde(alias = "correct")]
    right: Option<bool>,
    #[serde(default)]
    feedback: Words,
    refute: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct StepFile {
    id: String,
    line: String,
    text: Words,
}

/// Reads a prediction about one of the lesson's timelines.
pub fn predict(
    folder: &Folder<'_>,
    predict: PredictFile,
    figures: &BTreeMap<String, Figure>,
    timelines: &BTreeMap<String, String>,
) -> Result<Item, Problem> {
    let PredictFile { id, timeline, question, facts, choices, explain, .. } = predict;
    let place = || spot::of(&folder.file(), &id);
    let text = timelines.get(&timeline).ok_or_else(|| {
        Problem::new(words!(
            zh: "没有叫“{timeline}”的时间线：写到[timelines]里",
            en: "there is no timeline `{timeline}`: add it to [timelines]",
        ))
        .at(place())
    })?;
    let choices = choices.into_iter().enumerate().map(|(place, choice)| Choice {
        id: place.to_string(),
        text: choice.text,
        timeline: None,
        claim: choice.claim,
        feedback: Words::default(),
        refute: None,
    });
    let mut item = Item {
        id: id.clone(),
        misconception: String::new(),
        stem: question,
        timeline: text.clone(),
        names: figures.get(&timeline).map(Figure::names).unwrap_or_default(),
        lists_facts: facts.unwrap_or(true),
        task: Task::Choose(ChooseKind::Predict, choices.collect()),
        explain,
    };
    fill_in(&mut item, timelines, folder.langs).map_err(|why| why.at(place()))?;
    Ok(item)
}

/// Reads a quiz, with the texts of its timelines.
pub fn quiz(folder: &Folder<'_>, quiz: QuizFile) -> Result<Quiz, Problem> {
    let QuizFile { id, names, items } = quiz;
    let items = items.into_iter().map(|file| item(folder, file));
    let mut items = items.collect::<Result<Vec<_>, Problem>>()?;
    for (name, words) in names {
        if !items.iter().any(|item| uses_name(item, &name)) {
            return Err(missing(&name).at(spot::of(&folder.file(), &id)));
        }
        for item in &mut items {
            let has_own = item.names.iter().any(|(own, _)| *own == name);
            if !has_own && uses_name(item, &name) {
                item.names.push((name.clone(), words.clone()));
            }
        }
    }
    Ok(Quiz { id, items })
}

fn uses_name(item: &Item, name: &str) -> bool {
    timelines(item).iter().any(|text| has_name(&parse(text).timeline.cast, name))
}

/// The timelines that a question draws.
pub fn timelines(item: &Item) -> Vec<String> {
    let mut texts = vec![item.timeline.clone()];
    match &item.task {
        Task::Choose(_, choices) => {
            texts.extend(choices.iter().filter_map(|choice| choice.timeline.clone()));
            texts.extend(choices.iter().filter_map(|choice| choice.refute.clone()));
        }
        Task::Change(_, change) => {
            texts.extend(change.controls.versions.iter().map(|version| version.timeline.clone()));
        }
        Task::Order(order) => {
            let lines: Vec<&str> = order.steps.iter().map(|step| step.line.as_str()).collect();
            texts.push(format!("{}\n{}", item.timeline, lines.join("\n")));
        }
    }
    texts
}

fn item(folder: &Folder<'_>, file: ItemFile) -> Result<Item, Problem> {
    let own = file.id.clone();
    let lists_facts = file.facts.unwrap_or(true);
    let place = || spot::of(&folder.file(), &own);
    let kind = file.kind.parse().ok().filter(|kind| *kind != Kind::Predict);
    let kind = kind.ok_or_else(|| {
        const KINDS: &str = "choice, happened, schedule, break, fix, place, order";
        Problem::new(words!(zh: "kind只能是{KINDS}", en: "kind is one of {KINDS}")).at(place())
    })?;
    let has = [
        ("timeline", file.timeline.is_some()),
        ("goal", file.goal.is_some()),
        ("choices", file.choices.is_some()),
        ("keep", file.keep.is_some()),
        ("solution", file.solution.is_some()),
        ("smallest", file.smallest.is_some()),
        ("drag", file.drag.is_some()),
        ("options", file.options.is_some()),
        ("steps", file.steps.is_some()),
        ("hint", file.hint.is_some()),
    ];
    for (name, is_there) in has {
        let is_optional = ["drag", "options"].contains(&name) && needs(kind, "solution")
            || name == "timeline" && kind == Kind::Choice
            || name == "hint" && kind == Kind::Order;
        if is_there != needs(kind, name) && !is_optional {
            let kind = kind.as_text();
            let problem = match is_there {
                true => Problem::new(words!(
                    zh: "{kind}题不该有{name}：删掉",
                    en: "`{name}` does not belong to a question of kind {kind}: take it out",
                )),
                false => Problem::new(words!(
                    zh: "{kind}题缺少{name}",
                    en: "a question of kind {kind} needs `{name}`",
                )),
            };
            return Err(problem.at(place()));
        }
    }
    let read = |name: &Option<String>| name.as_ref().map(|it| folder.timeline(it)).transpose();
    let ItemFile { id, misconception, stem, explain, .. } = file;
    // Without one, the question has a card of its own in the review.
    let misconception = misconception.unwrap_or_else(|| id.clone());
    let goal = file.goal.unwrap_or_default();
    let is_concept = kind == Kind::Choice && file.timeline.is_none();
    let choose = |kind, choices: Option<Vec<ChoiceFile>>| -> Result<Task, Problem> {
        let choices = choices.unwrap_or_default().into_iter();
        let choices: Result<_, _> = choices
            .map(|it| match is_concept {
                true => marked(folder, &id, it),
                false => chosen(folder, &id, &goal, it),
            })
            .collect();
        Ok(Task::Choose(kind, choices?))
    };
    let timeline = read(&file.timeline)?.unwrap_or_default();
    let change = |kind| -> Result<Task, Problem> {
        let solution = read(&file.solution)?.unwrap_or_default();
        let (keep, smallest) = (file.keep.clone(), file.smallest.clone());
        let (keep, smallest) = (keep.unwrap_or_default(), smallest.unwrap_or_default());
        let change = Change { goal: goal.clone(), keep, solution, smallest, ..Change::default() };
        let options = file.options.unwrap_or_default();
        let inputs = (kind, &timeline, &change, &file.drag, &options);
        let controls = PLANNED
            .get(&inputs, || plan(kind, &timeline, &change, file.drag.clone(), options.clone()))
            .map_err(|message| Problem::new(message).at(place()))?;
        Ok(Task::Change(kind, Change { controls, ..change }))
    };
    let task = match kind {
        Kind::Choice | Kind::Predict => choose(ChooseKind::Answer, file.choices)?,
        Kind::Happened => choose(ChooseKind::Happened, file.choices)?,
        Kind::Schedule => choose(ChooseKind::Schedule, file.choices)?,
        Kind::Break => change(ChangeKind::Break)?,
        Kind::Fix => change(ChangeKind::Fix)?,
        Kind::Place => change(ChangeKind::Place)?,
        Kind::Order => {
            let steps = file.steps.unwrap_or_default().into_iter();
            let steps = steps.map(|StepFile { id, line, text }| Step { id, line, text }).collect();
            Task::Order(Order { goal: goal.clone(), steps, hint: file.hint.unwrap_or_default() })
        }
    };
    let names = file.names.into_iter().collect();
    let mut item = Item { id, misconception, stem, timeline, names, lists_facts, task, explain };
    if let Some((name, _)) = item.names.iter().find(|(name, _)| !uses_name(&item, name)) {
        return Err(missing(name).at(place()));
    }
    let timelines = BTreeMap::from([("it".to_owned(), item.timeline.clone())]);
    fill_in(&mut item, &timelines, folder.langs).map_err(|why| why.at(place()))?;
    Ok(item)
}

fn needs(kind: Kind, field: &str) -> bool {
    let fields: &[&str] = match kind {
        Kind::Choice | Kind::Happened | Kind::Predict => &["timeline", "choices"],
        Kind::Schedule => &["goal", "choices"],
        Kind::Break | Kind::Fix | Kind::Place => {
            &["timeline", "goal", "keep", "solution", "smallest"]
        }
        Kind::Order => &["timeline", "goal", "steps"],
    };
    fields.contains(&field)
}

/// Reads a choice. If it proposes a timeline, its claim is the question's goal, and the same
/// timeline refutes it if it's wrong.
fn chosen(
    folder: &Folder<'_>,
    item: &str,
    goal: &str,
    file: ChoiceFile,
) -> Result<Choice, Problem> {
    let ChoiceFile { id, text, timeline, claim, right, feedback, refute } = file;
    let place = || spot::of(&folder.file(), &format!("{item}/{id}"));
    if right.is_some() {
        return Err(Problem::new(words!(
            zh: "有时间线的题，答案由运行决定：不写right，改写claim",
            en: "with a timeline, the run says which answer is right: write a `claim` instead of `right`",
        ))
        .at(place()));
    }
    let read = |name: Option<String>| name.map(|it| folder.timeline(&it)).transpose();
    let (timeline, refute) = (read(timeline)?, read(refute)?);
    match (timeline, claim, goal.is_empty()) {
        (Some(timeline), None, false) if refute.is_none() => {
            let (claim, refute) = (goal.to_owned(), Some(timeline.clone()));
            Ok(Choice { id, text, timeline: Some(timeline), claim, feedback, refute })
        }
        (None, Some(claim), true) => {
            Ok(Choice { id, text, timeline: None, claim, feedback, refute })
        }
        _ => Err(Problem::new(words!(
            zh: "选项要有claim；schedule题的选项改为timeline",
            en: "a choice has a claim; in a question of kind schedule, a timeline instead",
        ))
        .at(place())),
    }
}

/// Reads a choice of a question without a timeline.
fn marked(folder: &Folder<'_>, item: &str, file: ChoiceFile) -> Result<Choice, Problem> {
    let ChoiceFile { id, text, timeline, claim, right, feedback, refute } = file;
    if timeline.is_some() || claim.is_some() || refute.is_some() {
        return Err(Problem::new(words!(
            zh: "这道题没有timeline：要么加上，要么删掉claim和refute，给正确选项写right = true",
            en: "this question has no `timeline`: add one, or leave out `claim` and `refute` and mark the answer with `right = true`",
        ))
        .at(spot::of(&folder.file(), &format!("{item}/{id}"))));
    }
    let claim = if right == Some(true) { MARKED_RIGHT } else { "" }.to_owned();
    Ok(Choice { id, text, timeline: None, claim, feedback, refute: None })
}

/// Fills numbers from runs into all texts of a question.
fn fill_in(
    item: &mut Item,
    timelines: &BTreeMap<String, String>,
    langs: &[Lang],
) -> Result<(), Problem> {
    let mut all = vec![&mut item.stem, &mut item.explain];
    match &mut item.task {
        Task::Choose(_, choices) => {
            all.extend(choices.iter_mut().flat_map(|it| [&mut it.text, &mut it.feedback]));
        }
        Task::Change(_, change) => {
            all.push(&mut change.smallest);
            let versions = change.controls.versions.iter_mut();
            all.extend(versions.flat_map(|it| [&mut it.text, &mut it.feedback]));
        }
        Task::Order(order) => {
            all.push(&mut order.hint);
            all.extend(order.steps.iter_mut().map(|step| &mut step.text));
        }
    }
    // Where there's one language, a text may not say that it's in that.
    let [zh, en] = match langs {
        [only] => [*only; 2],
        _ => [Lang::Zh, Lang::En],
    };
    for words in all {
        words.zh = fill(&words.zh, timelines, zh)?;
        words.en = fill(&words.en, timelines, en)?;
    }
    Ok(())
}
