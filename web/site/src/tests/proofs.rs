//! One table of good and bad claims, written as a code block and as `lesson.toml`.

use super::{put, scratch};
use crate::content::book::{Author, Book};
use fencelab_lesson::{
    Words,
    question::{Kind, Question},
};
use serde::Deserialize;
use std::{collections::BTreeMap, fs};

#[derive(Deserialize)]
struct Table {
    texts: BTreeMap<String, String>,
    claims: BTreeMap<String, Row>,
}

#[derive(Deserialize, Default)]
#[serde(default, deny_unknown_fields)]
struct Row {
    key: String,
    text: String,
    with: Vec<[String; 2]>,
    property: Option<String>,
    short_pauses: bool,
    changes: Option<Vec<[String; 2]>>,
    fix: Option<String>,
    fix_short_pauses: bool,
    limit: String,
    proved: Option<String>,
    refused: Option<String>,
    stops_build: bool,
}

/// What comes of a claim.
#[derive(PartialEq, Debug)]
struct Outcome {
    /// The last thing that was proved, or why the check fails.
    said: Result<Words, Words>,
    /// Whether readers get a picture of the claim, and what they get of its fix. `None` if the build stops.
    published: Option<(bool, ShownFix)>,
}

#[derive(PartialEq, Debug)]
enum ShownFix {
    Nothing,
    WithoutPicture,
    WithPicture,
}

fn published<Text>(question: &Question<Text>) -> Option<(bool, ShownFix)> {
    let Kind::Claim(claim) = &question.kind else { return None };
    let fix = match &claim.fix {
        None => ShownFix::Nothing,
        Some(fix) if fix.picture.is_none() => ShownFix::WithoutPicture,
        Some(_) => ShownFix::WithPicture,
    };
    Some((claim.picture.is_some(), fix))
}

fn changed(text: &str, changes: &[[String; 2]]) -> String {
    changes.iter().fold(text.to_owned(), |text, [piece, by]| {
        assert!(text.contains(piece), "{piece} in {text}");
        text.replace(piece, by)
    })
}

fn in_a_block(row: &Row, proof: &str, fix: Option<&str>) -> Outcome {
    let flag = |is_set, word| if is_set { word } else { "" };
    let language = |text: &str| if text.contains("worker") { "program" } else { "timeline" };
    let property = row.property.as_ref().map(|name| format!("property={name}")).unwrap_or_default();
    let other = if row.key == "yes" { "no" } else { "yes" };
    let mut block = format!(
        "> Never.\n\n- [x] {}.\n- [ ] {other}.\n\n```{} {property} {}\n{proof}```\n",
        row.key,
        language(proof),
        flag(row.short_pauses, "short-pauses"),
    );
    if let Some(fix) = fix {
        block += &format!(
            "```diff\n+ fix()\n```\n\nIt holds.\n\n{}\n\n```{} fix {}\n{fix}```\n",
            row.limit,
            language(fix),
            flag(row.fix_short_pauses, "short-pauses"),
        );
    }
    let mut placed = match fencelab_quiz::read(&block, fencelab::wording::Lang::En) {
        Ok(mut quiz) => quiz.questions.remove(0),
        Err(mut mistakes) => {
            return Outcome { said: Err(mistakes.remove(0).message), published: None };
        }
    };
    let said = match placed.unproved.first() {
        Some(mistake) => Err(mistake.message.clone()),
        None => Ok(placed.proved.pop().expect("a claim").1),
    };
    Outcome { said, published: published(&placed.question) }
}

fn in_toml(row: &Row, proof: &str, fix: Option<&str>) -> Outcome {
    let property =
        row.property.as_ref().map(|name| format!("property = '{name}'")).unwrap_or_default();
    let mut lesson = format!(
        "title = 't'\ndescription = 'd'\n[[quiz]]\nid = 'q'\n[[quiz.items]]\nid = 'c'\nkind = 'claim'\nstem = 's'\n\
         says = 'Never.'\nproof = 'proof.tl'\n{property}\nshort_pauses = {}\n\
         choices = [{{ id = 'a', text = 'a', verdict = '{}', right = true }}]\n",
        row.short_pauses, row.key,
    );
    if fix.is_some() {
        let terms = if row.fix_short_pauses { "short_pauses = true" } else { "" };
        let limit =
            if row.limit.is_empty() { String::new() } else { format!("limit = '{}'", row.limit) };
        lesson += &format!(
            "[quiz.items.fix]\ncode = 'fix()'\npromise = 'p'\nproof = 'fix.tl'\n{terms}\n{limit}\n"
        );
    }
    let folder = scratch("proofs");
    let files = [
        ("lesson.toml", &*lesson),
        ("en.md", "{{quiz q}}\n"),
        ("proof.tl", proof),
        ("fix.tl", fix.unwrap_or_default()),
    ];
    for (name, text) in files {
        put(&folder.join("lessons/01-first").join(name), text);
    }
    let lessons = folder.join("lessons");
    let book = Book::read(&lessons, Author::of(&lessons)).expect("the lesson");
    fs::remove_dir_all(folder).expect("removed");

    let (.., files) = book.lessons[0].claims_of_toml().next().expect("a claim");
    let mut checked = files.prove();
    let said = match checked.refusals.first() {
        Some(refusal) => Err(refusal.flaw.message.clone()),
        None => Ok(checked.sentences.pop().expect("a sentence")),
    };
    let stops_build = checked.refusals.iter().any(|refusal| refusal.flaw.kind.stops_build());
    let question = book.lessons[0].items().next().filter(|_| !stops_build);
    Outcome { said, published: question.and_then(published) }
}

/// Readers see a promise kept only where that's proved.
fn is_published_rightly(row: &Row, has_fix: bool, Outcome { said, published }: &Outcome) -> bool {
    let Some((has_picture, fix)) = published else { return row.stops_build };
    let is_honest = match said {
        Ok(_) => *has_picture && has_fix == (*fix == ShownFix::WithPicture),
        Err(why) if why.en.contains("this fix isn't enough") => *fix == ShownFix::Nothing,
        Err(_) if has_fix => *fix != ShownFix::WithPicture,
        Err(_) => row.key == "no" || !has_picture,
    };
    is_honest && !row.stops_build
}

#[test]
fn a_claim_gets_the_same_verdict_in_both_syntaxes() {
    let Table { texts, claims } =
        toml::from_str(include_str!("../../../../tests/cases/proofs.toml")).expect("the table");
    let mut wrong = Vec::new();
    for (name, row) in &claims {
        let proof = changed(texts.get(&row.text).unwrap_or(&row.text), &row.with);
        let fix = row.fix.clone().or_else(|| Some(changed(&proof, row.changes.as_ref()?)));
        let in_lines = |text: &str| text.replace(';', "\n") + "\n";
        let proof = in_lines(&proof);
        let fix = fix.as_deref().map(in_lines);

        let outcome = in_a_block(row, &proof, fix.as_deref());
        assert_eq!(outcome, in_toml(row, &proof, fix.as_deref()), "{name}");
        if !is_published_rightly(row, fix.is_some(), &outcome) {
            wrong.push(format!("{name}: readers get {:?}", outcome.published));
        }

        let said = outcome.said;
        let (words, expected) = match &said {
            Ok(words) => (words, &row.proved),
            Err(words) => (words, &row.refused),
        };
        if words.zh.is_empty() || !expected.as_ref().is_some_and(|part| words.en.contains(part)) {
            wrong.push(format!(
                "{name}: {:?}",
                said.as_ref().map(|words| &words.en).map_err(|words| &words.en)
            ));
        }
    }
    assert_eq!(wrong.join("\n"), "");
}
