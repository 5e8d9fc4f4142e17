//! The answers of a quiz question, as written in `lesson.toml`.

use crate::{
    content::{folder::Folder, spot},
    problem::Problem,
};
use fencelab_lesson::{
    Words, bilingual,
    question::{Choice, ChooseKind, ChooseOption, ClaimOption, Key},
};
use serde::Deserialize;

/// `[[quiz.items.choices]]`
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ChoiceFile {
    id: String,
    text: Words,
    timeline: Option<String>,
    claim: Option<String>,
    #[serde(alias = "correct")]
    right: Option<bool>,
    #[serde(default)]
    feedback: Words,
    refute: Option<String>,
    belief: Option<String>,
    figure: Option<String>,
    verdict: Option<String>,
}

impl ChoiceFile {
    pub fn is_marked(&self) -> bool {
        self.right == Some(true)
    }

    /// An option of a claim. `question` is that claim's id.
    pub fn of_claim(self, folder: &Folder<'_>, question: &str) -> Result<ClaimOption, Problem> {
        let agrees = self.agrees().map_err(|message| self.problem(folder, question, message))?;
        Ok(ClaimOption { agrees, is_right: self.is_marked(), choice: self.into_choice() })
    }

    /// An option of any other question. A schedule has a `goal` for the timelines of its options. A question
    /// `has_boxes` if several of its options are marked.
    pub fn of_choose(
        self,
        folder: &Folder<'_>,
        question: &str,
        kind: ChooseKind,
        goal: Option<&str>,
        has_boxes: bool,
    ) -> Result<ChooseOption, Problem> {
        let problem = |message| self.problem(folder, question, message);
        let key = self.key(kind, goal, has_boxes).map_err(problem)?;
        // A stored answer has spaces between its ids.
        if has_boxes && (self.id.is_empty() || self.id.contains(char::is_whitespace)) {
            return Err(problem(bilingual!(
                zh: "多选题的选项id要是一个词，不能有空格",
                en: "where several answers are right, a choice's id has to be one word, without spaces",
            )));
        }
        if self.verdict.is_some() {
            return Err(problem(bilingual!(
                zh: "只有claim题的选项才有verdict：删掉它，或者给题目写kind = \"claim\"",
                en: "only a claim's choices have a `verdict`: take it out, or give the question `kind = \"claim\"`",
            )));
        }

        let read =
            |name: &Option<String>| name.as_ref().map(|name| folder.timeline(name)).transpose();
        let timeline = read(&self.timeline)?;
        // A proposed timeline refutes itself, if it's wrong.
        let refute = read(&self.refute)?.or_else(|| timeline.clone());
        Ok(ChooseOption { timeline, refute, ..ChooseOption::new(self.into_choice(), key) })
    }

    fn into_choice(self) -> Choice {
        let Self { id, text, feedback, belief, figure, .. } = self;
        Choice { figure, ..Choice::new(id, text, feedback, belief) }
    }

    fn problem(&self, folder: &Folder<'_>, question: &str, message: Words) -> Problem {
        Problem::new(message).at(spot::of(&folder.file(), &format!("{question}/{}", self.id)))
    }

    fn is_about_a_run(&self) -> bool {
        self.timeline.is_some() || self.claim.is_some() || self.refute.is_some()
    }

    fn key(&self, kind: ChooseKind, goal: Option<&str>, has_boxes: bool) -> Result<Key, Words> {
        if kind == ChooseKind::Marked {
            if self.is_about_a_run() {
                return Err(bilingual!(
                    zh: "这道题没有timeline：要么加上，要么删掉claim和refute，给正确选项写right = true",
                    en: "this question has no `timeline`: add one, or leave out `claim` and `refute` and mark the answer with `right = true`",
                ));
            }
            return Ok(Key::Marked(self.is_marked()));
        }
        if self.right.is_some() && (!has_boxes || goal.is_some()) {
            return Err(bilingual!(
                zh: "有时间线的题，答案由运行决定：不写right，改写claim",
                en: "with a timeline, the run says which answer is right: write a `claim` instead of `right`",
            ));
        }
        match (goal, &self.timeline, &self.claim, &self.refute) {
            (Some(goal), Some(_), None, None) => Ok(Key::Expects(goal.to_owned())),
            (None, None, Some(claim), _) if has_boxes => {
                Ok(Key::Confirmed { expects: claim.clone(), is_right: self.is_marked() })
            }
            (None, None, Some(claim), _) => Ok(Key::Expects(claim.clone())),
            _ => Err(bilingual!(
                zh: "选项要有claim；schedule题的选项改为timeline",
                en: "a choice has a claim; in a question of kind schedule, a timeline instead",
            )),
        }
    }

    fn agrees(&self) -> Result<bool, Words> {
        if self.is_about_a_run() {
            return Err(bilingual!(
                zh: "claim题的选项不写claim、timeline和refute：结论写在verdict里，图写在figure里",
                en: "in a question of kind claim, a choice has no `claim`, `timeline` or `refute`: give it a `verdict`, and name its picture in `figure`",
            ));
        }
        match self.verdict.as_deref().unwrap_or_default().trim().to_lowercase().as_str() {
            "yes" => Ok(true),
            "no" => Ok(false),
            _ => Err(bilingual!(
                zh: "这个选项认为同事说得对吗？请写verdict = \"yes\"或verdict = \"no\"",
                en: "does this choice agree with the colleague? Write `verdict = \"yes\"` or `verdict = \"no\"`",
            )),
        }
    }
}
