//! What a page's script knows a lesson's questions by, once their positions have changed (web/loader/page/renaming.ts).

use crate::content::lesson::Lesson;
use fencelab::wording::Lang;
use fencelab_lesson::question::{Choice, Kind, Question};
use serde::Serialize;
use serde_json::json;
use sha2::{Digest, Sha256};

/// A question or an option. Readers have stored these, so what goes into `words` never changes.
#[derive(Serialize)]
pub struct Fingerprint<'a> {
    /// What it's stored under in this version of the lesson.
    id: &'a str,
    /// The id that its author has written, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    name: Option<&'a str>,
    /// With such an id, the one that its position would give it. Up to 887b4642, its answers may have been stored under that.
    #[serde(skip_serializing_if = "Option::is_none")]
    position: Option<String>,
    /// A checksum of its words in each language.
    words: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    options: Vec<Fingerprint<'a>>,
}

/// There are none for a lesson without quiz blocks, because every question in TOML has an id. Beside blocks, those are
/// listed too: one of them may have been in a block before.
pub fn of_lesson<'a>(lesson: &'a Lesson, langs: &[Lang]) -> Vec<Fingerprint<'a>> {
    if lesson.written_ids.is_empty() {
        return Vec::new();
    }
    lesson.items().map(|question| of_question(question, lesson, langs)).collect()
}

fn of_question<'a>(question: &'a Question, lesson: &'a Lesson, langs: &[Lang]) -> Fingerprint<'a> {
    let written = lesson.written_ids.get(&question.id);
    let options = question.choices().into_iter().map(|choice| {
        let letter = written.and_then(|ids| ids.options.get(&choice.id));
        let has_name = written.is_none() || letter.is_some();
        Fingerprint {
            id: &choice.id,
            name: has_name.then_some(&choice.id),
            position: letter.map(char::to_string),
            words: langs.iter().map(|lang| words_of_option(question, choice, *lang)).collect(),
            options: Vec::new(),
        }
    });
    Fingerprint {
        id: &question.id,
        name: written.map_or(Some(&question.id), |ids| ids.question.as_deref()),
        position: written.filter(|ids| ids.question.is_some()).map(|ids| ids.position.clone()),
        words: langs.iter().map(|lang| words_of_question(question, *lang)).collect(),
        options: options.collect(),
    }
}

fn words_of_question(question: &Question, lang: Lang) -> String {
    let stem = question.stem.in_lang(lang);
    match &question.kind {
        Kind::Choose(choose) => checksum(&[stem, choose.timeline.as_deref().unwrap_or_default()]),
        Kind::Claim(claim) => checksum(&[stem, claim.code.in_lang(lang), claim.says.in_lang(lang)]),
        Kind::Change(change) => checksum(&[stem, &change.timeline, &change.goal]),
        Kind::Order(order) => checksum(&[stem, &order.timeline, &order.goal]),
    }
}

fn words_of_option(question: &Question, choice: &Choice, lang: Lang) -> String {
    // A claim's option has its yes or no apart from its text.
    let verdict = match &question.kind {
        Kind::Claim(claim) if claim.option(choice).is_some_and(|option| option.agrees) => "yes",
        Kind::Claim(_) => "no",
        Kind::Choose(_) | Kind::Change(_) | Kind::Order(_) => "",
    };
    checksum(&[verdict, choice.text.in_lang(lang)])
}

/// Short, because an LMS keeps only 4,096 characters of an attempt.
fn checksum(texts: &[&str]) -> String {
    let digest = Sha256::digest(json!(texts).to_string());
    format!("{:02x}{:02x}{:02x}", digest[0], digest[1], digest[2])
}
