//! `[[quiz.items]]`: a question as its author writes it. Each kind has exactly the fields that it needs.

use super::{
    choice::ChoiceFile,
    fix::FixFile,
    proofs::{ClaimFiles, read_proof},
};
use crate::{
    content::{folder::Folder, highlight, memo::Memo, pseudocode::is_part_of, spot},
    problem::Problem,
};
use fencelab::wording::Lang;
use fencelab_lesson::{
    Words, bilingual,
    question::{
        Change, ChangeKind, Choose, ChooseKind, Claim, Controls, Dragged, Kind, Offer, Order,
        Question, Step, plan,
    },
};
use fencelab_quiz::proof::{ClaimProofs, Proof};
use serde::Deserialize;
use std::collections::BTreeMap;

static PLANNED: Memo<Result<Controls<Words>, Words>> = Memo::new();

/// It has the fields of all kinds, so that TOML can report a misspelt one with its line.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct QuestionFile {
    pub id: String,
    misconception: Option<String>,
    kind: Option<String>,
    timeline: Option<String>,
    /// Other names for what its timelines have, as in a figure.
    #[serde(default)]
    pub names: BTreeMap<String, Words>,
    stem: Words,
    pub facts: Option<bool>,
    #[serde(default)]
    explain: Words,
    goal: Option<String>,
    choices: Option<Vec<ChoiceFile>>,
    keep: Option<Vec<String>>,
    solution: Option<String>,
    smallest: Option<Words>,
    drag: Option<Dragged>,
    options: Option<Vec<Offer>>,
    steps: Option<Vec<Step>>,
    hint: Option<Words>,
    picture: Option<bool>,
    #[serde(default)]
    retired: bool,
    /// The id of the question that has taken its place.
    pub replaced_by: Option<String>,
    says: Option<Words>,
    code: Option<Words>,
    language: Option<String>,
    proof: Option<String>,
    property: Option<String>,
    short_pauses: Option<bool>,
    faults: Option<Vec<String>>,
    figure: Option<String>,
    fix: Option<FixFile>,
}

/// What `kind` can say.
#[derive(Clone, Copy, PartialEq, Eq)]
enum FileKind {
    Choose(ChooseKind),
    Claim,
    Change(ChangeKind),
    Order,
}

impl FileKind {
    fn parse(name: &str) -> Result<Self, Words> {
        const KINDS: &str = "claim, choice, happened, schedule, break, fix, place, order";
        let choose = name.parse::<ChooseKind>().ok().filter(|kind| !kind.is_prediction());
        let kind = match name {
            "claim" => Some(Self::Claim),
            "order" => Some(Self::Order),
            _ => choose.map(Self::Choose).or(name.parse().ok().map(Self::Change)),
        };
        kind.ok_or_else(|| bilingual!(zh: "kind只能是{KINDS}", en: "kind is one of {KINDS}"))
    }
}

/// A field that only some kinds have, in a question of one kind.
struct Field {
    name: &'static str,
    is_there: bool,
    is_allowed: bool,
    is_needed: bool,
}

fn optional<T>(name: &'static str, value: Option<&T>, is_allowed: bool) -> Field {
    Field { name, is_there: value.is_some(), is_allowed, is_needed: false }
}

fn needed<T>(name: &'static str, value: Option<&T>, is_needed: bool) -> Field {
    Field { is_needed, ..optional(name, value, is_needed) }
}

impl QuestionFile {
    /// The question without its names and facts. `claims` gets the proofs of a claim.
    pub fn read(
        mut self,
        folder: &Folder<'_>,
        claims: &mut BTreeMap<String, ClaimFiles>,
    ) -> Result<Question, Problem> {
        let kind = self.checked_kind().map_err(|message| self.problem(folder, message))?;
        let timeline = self.timeline.as_ref().map(|name| folder.timeline(name)).transpose()?;
        let text = timeline.clone().unwrap_or_default();
        let kind = match kind {
            FileKind::Choose(kind) => Kind::Choose(self.choose(folder, kind, timeline)?),
            FileKind::Claim => {
                let (claim, files) = self.claim(folder)?;
                claims.insert(self.id.clone(), files);
                Kind::Claim(claim)
            }
            FileKind::Change(kind) => Kind::Change(self.change(folder, kind, &text)?),
            FileKind::Order => Kind::Order(self.order(&text)),
        };

        Ok(Question {
            // Without one, the question has a card of its own in the review.
            misconception: self.misconception.unwrap_or_else(|| self.id.clone()),
            id: self.id,
            stem: self.stem,
            explain: self.explain,
            is_retired: self.retired || self.replaced_by.is_some(),
            formatted: Vec::new(),
            kind,
        })
    }

    fn problem(&self, folder: &Folder<'_>, message: Words) -> Problem {
        Problem::new(message).at(spot::of(&folder.file(), &self.id))
    }

    /// Its kind, if it has that kind's fields.
    fn checked_kind(&self) -> Result<FileKind, Words> {
        let name = self.kind.as_deref().unwrap_or(ChooseKind::Answer.as_text());
        let kind = FileKind::parse(name)?;
        if kind != FileKind::Claim && self.says.is_some() {
            return Err(bilingual!(
                zh: "只有claim题才有says：请加上kind = \"claim\"",
                en: "only a claim has `says`: add `kind = \"claim\"`",
            ));
        }

        for Field { name: field, is_there, is_allowed, is_needed } in self.fields(kind) {
            if is_there && !is_allowed {
                return Err(bilingual!(
                    zh: "{name}题不该有{field}：删掉",
                    en: "`{field}` does not belong to a question of kind {name}: take it out",
                ));
            }
            if !is_there && is_needed {
                return Err(bilingual!(
                    zh: "{name}题缺少{field}",
                    en: "a question of kind {name} needs `{field}`",
                ));
            }
        }
        Ok(kind)
    }

    fn fields(&self, kind: FileKind) -> Vec<Field> {
        // Without `..`, so that a new field gets its row below. Without a row, every kind could have it.
        #[rustfmt::skip]
        let Self {
            id: _, misconception: _, kind: _, names: _, stem: _, facts: _, explain: _, retired: _,
            replaced_by: _, timeline, goal, choices, keep, solution, smallest, drag, options, steps, hint, picture,
            says, code, language, proof, property, short_pauses, faults, figure, fix,
        } = self;
        let is_choose = matches!(kind, FileKind::Choose(_));
        let is_claim = kind == FileKind::Claim;
        let is_change = matches!(kind, FileKind::Change(_));
        let is_order = kind == FileKind::Order;
        let is_schedule = kind == FileKind::Choose(ChooseKind::Schedule);

        vec![
            if kind == FileKind::Choose(ChooseKind::Answer) {
                optional("timeline", timeline.as_ref(), true)
            } else {
                needed("timeline", timeline.as_ref(), !is_claim && !is_schedule)
            },
            needed("goal", goal.as_ref(), is_schedule || is_change || is_order),
            needed("choices", choices.as_ref(), is_choose || is_claim),
            needed("keep", keep.as_ref(), is_change),
            needed("solution", solution.as_ref(), is_change),
            needed("smallest", smallest.as_ref(), is_change),
            optional("drag", drag.as_ref(), is_change),
            optional("options", options.as_ref(), is_change),
            needed("steps", steps.as_ref(), is_order),
            optional("hint", hint.as_ref(), is_order),
            optional("picture", picture.as_ref(), is_choose),
            needed("says", says.as_ref(), is_claim),
            needed("proof", proof.as_ref(), is_claim),
            optional("code", code.as_ref(), is_claim),
            optional("language", language.as_ref(), is_claim),
            optional("property", property.as_ref(), is_claim),
            optional("short_pauses", short_pauses.as_ref(), is_claim),
            optional("faults", faults.as_ref(), is_claim),
            optional("figure", figure.as_ref(), is_claim),
            optional("fix", fix.as_ref(), is_claim),
        ]
    }

    fn choose(
        &mut self,
        folder: &Folder<'_>,
        kind: ChooseKind,
        timeline: Option<String>,
    ) -> Result<Choose, Problem> {
        let kind = match (kind, timeline.as_deref()) {
            (ChooseKind::Answer, None) => ChooseKind::Marked,
            (ChooseKind::Answer, Some("")) => {
                let message = bilingual!(
                    zh: "这道题的时间线是空的：写上内容，或者删掉timeline",
                    en: "this question's timeline is empty: write it, or take out `timeline`",
                );
                return Err(self.problem(folder, message));
            }
            (kind, _) => kind,
        };
        let choices = self.choices.take().unwrap_or_default();
        let has_boxes = choices.iter().filter(|file| file.is_marked()).count() > 1;
        let goal = self.goal.as_deref();
        let options =
            choices.into_iter().map(|file| file.of_choose(folder, &self.id, kind, goal, has_boxes));
        Ok(Choose {
            kind,
            options: options.collect::<Result<_, _>>()?,
            timeline,
            hides_picture: self.picture == Some(false),
            ..Choose::default()
        })
    }

    fn claim(&mut self, folder: &Folder<'_>) -> Result<(Claim, ClaimFiles), Problem> {
        let file = self.proof.take().unwrap_or_default();
        let proof = Proof {
            property: self.property.take(),
            short_pauses: self.short_pauses.unwrap_or_default(),
            faults: self.faults.take().unwrap_or_default(),
            ..read_proof(folder, &file)?
        };

        let code = self.code.take().unwrap_or_default();
        let language = self.language.take().unwrap_or_default().to_lowercase();
        let listings = Lang::ALL.map(|lang| code.in_lang(lang));
        let has_run = listings.iter().all(|listing| is_part_of(listing, &proof.text));
        let choices = self.choices.take().unwrap_or_default().into_iter();
        let mut claim = Claim {
            says: self.says.take().unwrap_or_default(),
            colours: highlight::of_listings(listings.map(|listing| (listing, language.as_str()))),
            code,
            is_pseudocode: !(proof.is_sql && has_run),
            picture: None,
            figure: self.figure.take(),
            fix: None,
            options: choices
                .map(|file| file.of_claim(folder, &self.id))
                .collect::<Result<_, _>>()?,
        };

        let proofs = ClaimProofs { is_true: claim.is_true(), proof, fix: None };
        let mut files = ClaimFiles { proofs, proof_file: folder.path(&file), fix: None };
        if let Some(fix) = self.fix.take() {
            fix.add_to(&mut claim, &mut files, &language, folder)?;
        }
        // The check reports what isn't proved.
        files.prove().illustrate(&mut claim, Words::alike);
        Ok((claim, files))
    }

    fn change(
        &mut self,
        folder: &Folder<'_>,
        kind: ChangeKind,
        timeline: &str,
    ) -> Result<Change, Problem> {
        let change = Change {
            kind,
            timeline: timeline.to_owned(),
            goal: self.goal.take().unwrap_or_default(),
            keep: self.keep.take().unwrap_or_default(),
            solution: folder.timeline(&self.solution.take().unwrap_or_default())?,
            smallest: self.smallest.take().unwrap_or_default(),
            ..Change::default()
        };
        let options = self.options.take().unwrap_or_default();
        let controls = PLANNED
            .get(&(&change, &self.drag, &options), || {
                plan(&change, self.drag.clone(), options.clone())
            })
            .map_err(|message| self.problem(folder, message))?;
        Ok(Change { controls, ..change })
    }

    fn order(&mut self, timeline: &str) -> Order {
        Order {
            timeline: timeline.to_owned(),
            names: Vec::new(),
            goal: self.goal.take().unwrap_or_default(),
            steps: self.steps.take().unwrap_or_default(),
            hint: self.hint.take().unwrap_or_default(),
        }
    }
}
