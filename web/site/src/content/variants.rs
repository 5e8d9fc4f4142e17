//! Templates for questions that differ from student to student: `lessons/teach/variants.toml`. The page's script
//! makes the questions, and `--check` makes them all.

use fencelab::wording::Lang;
use fencelab_lesson::{
    Words,
    question::{Choice, Choose, ChooseOption, Key, Kind, Question},
};
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// All templates.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Variants {
    pub scenes: Vec<Scene>,
    pub ideas: Vec<Idea>,
}

/// Two clients and a store, and what they are there for.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Scene {
    a: String,
    b: String,
    store: String,
    story: Words,
}

/// Something that a question asks about.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Idea {
    pub id: String,
    pub title: Words,
    /// It goes further than the class, so a test leaves it out unless it's asked for.
    #[serde(default)]
    pub further: bool,
    /// Printed sheets show the timeline, without its outcome.
    #[serde(default)]
    picture: bool,
    /// The values to choose from, by name.
    values: BTreeMap<String, Vec<Value>>,
    timeline: String,
    stem: Words,
    explain: Words,
    answers: Vec<Answer>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Answer {
    id: String,
    text: Words,
    /// The answer as `expect` lines. The right answer is the one whose claim is true.
    claim: String,
    /// What a student believes who chooses it wrongly.
    belief: Words,
    /// What to say to that.
    but: Words,
}

/// Texts by the names that stand for them.
type Named = BTreeMap<String, String>;

impl Variants {
    /// What the page's script needs, in one language.
    pub fn data(&self, lang: Lang) -> Value {
        let scene = |Scene { a, b, store, story }: &Scene| json!({ "a": a, "b": b, "store": store, "story": story.in_lang(lang) });
        let answer = |Answer { text, claim, belief, but, .. }: &Answer| {
            let [text, belief, but] = [text, belief, but].map(|words| words.in_lang(lang));
            json!({ "text": text, "claim": claim, "belief": belief, "but": but })
        };
        let idea = |idea: &Idea| {
            let Idea { id, title, values, timeline, stem, explain, answers, .. } = idea;
            let [title, stem, explain] = [title, stem, explain].map(|words| words.in_lang(lang));
            json!({
                "id": id, "title": title, "values": values, "timeline": timeline, "stem": stem, "explain": explain,
                "answers": answers.iter().map(answer).collect::<Vec<_>>(),
                "picture": idea.picture,
            })
        };
        json!({
            "scenes": self.scenes.iter().map(scene).collect::<Vec<_>>(),
            "ideas": self.ideas.iter().map(idea).collect::<Vec<_>>(),
        })
    }
}

impl Idea {
    /// The number of combinations of its values.
    pub fn count(&self) -> usize {
        self.values.values().map(Vec::len).product()
    }

    /// The question with one combination of its values, from 0.
    ///
    /// # Errors
    /// When a name stands for nothing: gives the place, `{name}…`.
    pub fn question(&self, scene: &Scene, combination: usize) -> Result<Question, String> {
        let mut left = combination;
        let chosen = self.values.iter().map(|(name, list)| {
            let value = list.get(left % list.len().max(1)).unwrap_or(&Value::Null);
            left /= list.len().max(1);
            (name.clone(), value.as_str().map_or_else(|| value.to_string(), str::to_owned))
        });
        let mut names: Named = chosen.collect();
        for (name, text) in [("a", &scene.a), ("b", &scene.b), ("store", &scene.store)] {
            names.insert(name.to_owned(), text.clone());
        }
        let story = in_both(&scene.story, &names, &Words::default())?;
        let fill = |words: &Words| in_both(words, &names, &story);
        let timeline = filled(&self.timeline, &names)?;
        let option = |answer: &Answer| {
            let choice = Choice {
                id: answer.id.clone(),
                text: fill(&answer.text)?,
                feedback: answer.belief.clone(),
                ..Choice::default()
            };
            let key = Key::Expects(filled(&answer.claim, &names)?);
            Ok(ChooseOption { refute: Some(timeline.clone()), ..ChooseOption::new(choice, key) })
        };
        let options = self.answers.iter().map(option).collect::<Result<_, String>>()?;
        let choose = Choose { timeline: Some(timeline), options, ..Choose::default() };
        Ok(Question {
            stem: fill(&self.stem)?,
            explain: fill(&self.explain)?,
            ..Question::new(&self.id, Kind::Choose(choose))
        })
    }

    /// The texts that are the same in each question.
    pub fn words(&self) -> impl Iterator<Item = &Words> {
        self.answers.iter().flat_map(|answer| [&answer.belief, &answer.but]).chain([&self.title])
    }
}

/// A text in both languages, with the story of its scene in each.
fn in_both(words: &Words, names: &Named, story: &Words) -> Result<Words, String> {
    let fill = |text: &str, story: &str| {
        let mut names = names.clone();
        names.insert("story".to_owned(), story.to_owned());
        filled(text, &names)
    };
    Ok(Words { zh: fill(&words.zh, &story.zh)?, en: fill(&words.en, &story.en)? })
}

/// Replaces `{lease}` by its value, and `{lease+pause+1}` by the sum, as web/loader/teach/variants.ts does.
fn filled(text: &str, names: &Named) -> Result<String, String> {
    let mut pieces = text.split('{');
    let mut filled = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let unknown = || format!("{{{piece}");
        let (name, rest) = piece.split_once('}').ok_or_else(unknown)?;
        let value = match names.get(name) {
            Some(value) => value.clone(),
            None => {
                let terms = name
                    .split('+')
                    .map(|term| names.get(term).map_or(term, String::as_str).parse::<u32>());
                terms.sum::<Result<u32, _>>().map_err(|_| unknown())?.to_string()
            }
        };
        filled += &value;
        filled += rest;
    }
    Ok(filled)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_and_sums_are_filled_in() {
        let names = [("a", "web"), ("lease", "10"), ("pause", "3")];
        let names = names.map(|(name, value)| (name.to_owned(), value.to_owned())).into();
        assert_eq!(
            filled("{lease+pause+1}s {a} acquire", &names).as_deref(),
            Ok("14s web acquire")
        );
        for unknown in ["{least}", "{a+1}", "{lease"] {
            assert_eq!(filled(unknown, &names).as_deref().map_err(String::as_str), Err(unknown));
        }
    }
}
