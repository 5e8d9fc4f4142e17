//! The answers of a quiz question, as written in `lesson.toml`.

use crate::{
    content::{folder::Folder, spot},
    problem::Problem,
};
use fencelab_lesson::{Choice, MARKED_RIGHT, Words, bilingual};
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

/// How a question says which answer is right.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Key<'a> {
    /// Each answer has a `claim` about the question's timeline.
    Run,
    /// Each answer has a timeline, and one meets this goal.
    Goal(&'a str),
    /// The author marks it.
    Marked,
    /// The author marks it, and the build checks its verdict on a colleague's claim.
    Verdict,
}

impl ChoiceFile {
    /// `item` is the id of its question.
    pub fn read(self, folder: &Folder<'_>, item: &str, key: Key<'_>) -> Result<Choice, Problem> {
        let located = |message: Words| {
            Problem::new(message).at(spot::of(&folder.file(), &format!("{item}/{}", self.id)))
        };
        let claim = self.claim(key).map_err(located)?;
        let agrees = self.agrees(key).map_err(located)?;

        let read = |name: Option<String>| name.map(|name| folder.timeline(&name)).transpose();
        let timeline = read(self.timeline)?;
        // A proposed timeline refutes itself, if it's wrong.
        let refute = read(self.refute)?.or_else(|| timeline.clone());
        let Self { id, text, feedback, belief, figure, .. } = self;
        Ok(Choice { id, text, timeline, claim, feedback, refute, belief, figure, agrees })
    }

    fn claim(&self, key: Key<'_>) -> Result<String, Words> {
        match (key, &self.timeline, &self.claim, &self.refute) {
            (Key::Marked | Key::Verdict, None, None, None) => {
                Ok(if self.right == Some(true) { MARKED_RIGHT } else { "" }.to_owned())
            }
            (Key::Marked, ..) => Err(bilingual!(
                zh: "这道题没有timeline：要么加上，要么删掉claim和refute，给正确选项写right = true",
                en: "this question has no `timeline`: add one, or leave out `claim` and `refute` and mark the answer with `right = true`",
            )),
            (Key::Verdict, ..) => Err(bilingual!(
                zh: "claim题的选项不写claim、timeline和refute：结论写在verdict里，图写在figure里",
                en: "in a question of kind claim, a choice has no `claim`, `timeline` or `refute`: give it a `verdict`, and name its picture in `figure`",
            )),
            _ if self.right.is_some() => Err(bilingual!(
                zh: "有时间线的题，答案由运行决定：不写right，改写claim",
                en: "with a timeline, the run says which answer is right: write a `claim` instead of `right`",
            )),
            (Key::Goal(goal), Some(_), None, None) => Ok(goal.to_owned()),
            (Key::Run, None, Some(claim), _) => Ok(claim.clone()),
            (Key::Goal(_) | Key::Run, ..) => Err(bilingual!(
                zh: "选项要有claim；schedule题的选项改为timeline",
                en: "a choice has a claim; in a question of kind schedule, a timeline instead",
            )),
        }
    }

    fn agrees(&self, key: Key<'_>) -> Result<Option<bool>, Words> {
        let verdict = self.verdict.as_ref().map(|verdict| verdict.trim().to_lowercase());
        match (key, verdict.as_deref()) {
            (Key::Verdict, Some("yes")) => Ok(Some(true)),
            (Key::Verdict, Some("no")) => Ok(Some(false)),
            (Key::Verdict, _) => Err(bilingual!(
                zh: "这个选项认为同事说得对吗？请写verdict = \"yes\"或verdict = \"no\"",
                en: "does this choice agree with the colleague? Write `verdict = \"yes\"` or `verdict = \"no\"`",
            )),
            (_, Some(_)) => Err(bilingual!(
                zh: "只有claim题的选项才有verdict：删掉它，或者给题目写kind = \"claim\"",
                en: "only a claim's choices have a `verdict`: take it out, or give the question `kind = \"claim\"`",
            )),
            (_, None) => Ok(None),
        }
    }
}
