//! Questions as written in `lesson.toml`: predictions and quizzes. Each kind has exactly the fields
//! that it needs.

use crate::content::figure::{Figure, missing};
use crate::{
    content::{
        choice::{ChoiceFile, Key},
        facts::fill,
        folder::Folder,
        highlight,
        memo::Memo,
        pseudocode::is_part_of,
        spot,
    },
    problem::Problem,
};
use fencelab::{timeline::parse, wording::Lang};
use fencelab_lesson::{
    Change, ChangeKind, Choice, ChooseKind, Claim, Controls, Dragged, Item, Kind, Offer, Order,
    Proof, Quiz, Step, Task, Words, bilingual, has_name, plan,
};
use serde::Deserialize;
use std::{collections::BTreeMap, path::Path};

/// The `kind` of a colleague's claim.
const CLAIM: &str = "claim";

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
    picture: Option<bool>,
    #[serde(default)]
    retired: bool,
    says: Option<Words>,
    code: Option<Words>,
    language: Option<String>,
    proof: Option<String>,
    property: Option<String>,
    short_pauses: Option<bool>,
    faults: Option<Vec<String>>,
    figure: Option<String>,
}

fn choice() -> String {
    Kind::Choice.as_text().to_owned()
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
        Problem::new(bilingual!(
            zh: "没有叫“{timeline}”的时间线：写到[timelines]里",
            en: "there is no timeline `{timeline}`: add it to [timelines]",
        ))
        .at(place())
    })?;
    let choices = choices.into_iter().enumerate().map(|(place, choice)| Choice {
        id: place.to_string(),
        text: choice.text,
        claim: choice.claim,
        feedback: choice.feedback,
        belief: choice.belief,
        ..Choice::default()
    });
    let mut item = Item {
        stem: question,
        timeline: text.clone(),
        names: figures.get(&timeline).map(Figure::names).unwrap_or_default(),
        lists_facts: facts.unwrap_or(true),
        explain,
        ..Item::new(id.clone(), Task::Choose(ChooseKind::Predict, choices.collect()))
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

fn item(folder: &Folder<'_>, mut file: ItemFile) -> Result<Item, Problem> {
    let id = file.id.clone();
    let place = || spot::of(&folder.file(), &id);
    let kind = file.checked_kind().map_err(|message| Problem::new(message).at(place()))?;
    let timeline = file.timeline.as_ref().map(|name| folder.timeline(name)).transpose()?;
    let timeline = timeline.unwrap_or_default();

    let mut item = Item {
        id: id.clone(),
        claim: file.take_claim(folder)?,
        task: file.take_task(folder, kind, &timeline)?,
        // Without one, the question has a card of its own in the review.
        misconception: file.misconception.unwrap_or(file.id),
        stem: file.stem,
        timeline,
        names: file.names.into_iter().collect(),
        lists_facts: file.facts.unwrap_or(true),
        hides_picture: file.picture == Some(false),
        is_retired: file.retired,
        explain: file.explain,
    };
    if let Some((name, _)) = item.names.iter().find(|(name, _)| !uses_name(&item, name)) {
        return Err(missing(name).at(place()));
    }
    let timelines = BTreeMap::from([("it".to_owned(), item.timeline.clone())]);
    fill_in(&mut item, &timelines, folder.langs).map_err(|why| why.at(place()))?;
    Ok(item)
}

impl ItemFile {
    /// Its kind, if it has that kind's fields. To a page, a claim is a question of kind choice.
    fn checked_kind(&self) -> Result<Kind, Words> {
        const KINDS: &str = "claim, choice, happened, schedule, break, fix, place, order";
        let name = &self.kind;
        let kind = if name == CLAIM { Some(Kind::Choice) } else { name.parse().ok() };
        let kind = kind.filter(|kind| *kind != Kind::Predict);
        let kind =
            kind.ok_or_else(|| bilingual!(zh: "kind只能是{KINDS}", en: "kind is one of {KINDS}"))?;

        if name != CLAIM && self.says.is_some() {
            return Err(bilingual!(
                zh: "只有claim题才有says：请加上kind = \"claim\"",
                en: "only a claim has `says`: add `kind = \"claim\"`",
            ));
        }

        let (needed, optional): (&[&str], &[&str]) = match kind {
            _ if name == CLAIM => (
                &["says", "proof", "choices"],
                &["code", "language", "property", "short_pauses", "faults", "figure"],
            ),
            Kind::Choice | Kind::Predict => (&["choices"], &["timeline", "picture"]),
            Kind::Happened => (&["timeline", "choices"], &["picture"]),
            Kind::Schedule => (&["goal", "choices"], &["picture"]),
            Kind::Break | Kind::Fix | Kind::Place => {
                (&["timeline", "goal", "keep", "solution", "smallest"], &["drag", "options"])
            }
            Kind::Order => (&["timeline", "goal", "steps"], &["hint"]),
        };
        for (field, is_there) in self.fields() {
            if is_there && !needed.contains(&field) && !optional.contains(&field) {
                return Err(bilingual!(
                    zh: "{name}题不该有{field}：删掉",
                    en: "`{field}` does not belong to a question of kind {name}: take it out",
                ));
            }
            if !is_there && needed.contains(&field) {
                return Err(bilingual!(
                    zh: "{name}题缺少{field}",
                    en: "a question of kind {name} needs `{field}`",
                ));
            }
        }
        Ok(kind)
    }

    /// The fields that only some kinds have, and whether each is there.
    fn fields(&self) -> Vec<(&'static str, bool)> {
        vec![
            ("timeline", self.timeline.is_some()),
            ("goal", self.goal.is_some()),
            ("choices", self.choices.is_some()),
            ("keep", self.keep.is_some()),
            ("solution", self.solution.is_some()),
            ("smallest", self.smallest.is_some()),
            ("drag", self.drag.is_some()),
            ("options", self.options.is_some()),
            ("steps", self.steps.is_some()),
            ("hint", self.hint.is_some()),
            ("picture", self.picture.is_some()),
            ("says", self.says.is_some()),
            ("proof", self.proof.is_some()),
            ("code", self.code.is_some()),
            ("language", self.language.is_some()),
            ("property", self.property.is_some()),
            ("short_pauses", self.short_pauses.is_some()),
            ("faults", self.faults.is_some()),
            ("figure", self.figure.is_some()),
        ]
    }

    fn take_claim(&mut self, folder: &Folder<'_>) -> Result<Option<Claim>, Problem> {
        let Some((says, file)) = self.says.take().zip(self.proof.take()) else { return Ok(None) };
        let ending = Path::new(&file).extension().unwrap_or_default();
        let proof = Proof {
            text: folder.text(&file)?,
            is_sql: ending.eq_ignore_ascii_case("sql"),
            file,
            property: self.property.take(),
            short_pauses: self.short_pauses.unwrap_or_default(),
            faults: self.faults.take().unwrap_or_default(),
        };

        let code = self.code.take().unwrap_or_default();
        let language = self.language.take().unwrap_or_default().to_lowercase();
        let listings = Lang::ALL.map(|lang| code.in_lang(lang));
        let has_run = listings.iter().all(|listing| is_part_of(listing, &proof.text));
        Ok(Some(Claim {
            says,
            colours: highlight::of_listings(listings.map(|listing| (listing, language.as_str()))),
            code,
            is_pseudocode: !(proof.is_sql && has_run),
            figure: self.figure.take(),
            proof,
        }))
    }

    fn take_task(
        &mut self,
        folder: &Folder<'_>,
        kind: Kind,
        timeline: &str,
    ) -> Result<Task, Problem> {
        match kind {
            Kind::Choice | Kind::Predict => self.take_choices(folder, ChooseKind::Answer),
            Kind::Happened => self.take_choices(folder, ChooseKind::Happened),
            Kind::Schedule => self.take_choices(folder, ChooseKind::Schedule),
            Kind::Break => self.take_change(folder, ChangeKind::Break, timeline),
            Kind::Fix => self.take_change(folder, ChangeKind::Fix, timeline),
            Kind::Place => self.take_change(folder, ChangeKind::Place, timeline),
            Kind::Order => {
                let steps = self.steps.take().unwrap_or_default().into_iter();
                Ok(Task::Order(Order {
                    goal: self.goal.take().unwrap_or_default(),
                    steps: steps
                        .map(|StepFile { id, line, text }| Step { id, line, text })
                        .collect(),
                    hint: self.hint.take().unwrap_or_default(),
                }))
            }
        }
    }

    fn take_choices(&mut self, folder: &Folder<'_>, kind: ChooseKind) -> Result<Task, Problem> {
        let key = match &self.goal {
            Some(goal) => Key::Goal(goal),
            None if self.kind == CLAIM => Key::Verdict,
            None if self.timeline.is_none() => Key::Marked,
            None => Key::Run,
        };
        let choices = self.choices.take().unwrap_or_default().into_iter();
        let choices = choices.map(|choice| choice.read(folder, &self.id, key));
        Ok(Task::Choose(kind, choices.collect::<Result<_, _>>()?))
    }

    fn take_change(
        &mut self,
        folder: &Folder<'_>,
        kind: ChangeKind,
        timeline: &str,
    ) -> Result<Task, Problem> {
        let change = Change {
            goal: self.goal.take().unwrap_or_default(),
            keep: self.keep.take().unwrap_or_default(),
            solution: folder.timeline(&self.solution.take().unwrap_or_default())?,
            smallest: self.smallest.take().unwrap_or_default(),
            ..Change::default()
        };
        let options = self.options.take().unwrap_or_default();
        let inputs = (kind, timeline, &change, &self.drag, &options);
        let controls = PLANNED
            .get(&inputs, || plan(kind, timeline, &change, self.drag.clone(), options.clone()))
            .map_err(|message| Problem::new(message).at(spot::of(&folder.file(), &self.id)))?;
        Ok(Task::Change(kind, Change { controls, ..change }))
    }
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
