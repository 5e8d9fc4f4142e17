//! The win, and what a reader takes along.

use super::{
    ChallengeData, ChallengeScreen,
    state::Stage,
    words::{self, words},
};
use crate::{
    sql::{highlight, reply::Reply, verdict},
    ui::{events::PageEvent, list::each, spans::with_code, win::Win},
};
use fencelab_lesson::record::{Move, Stars};
use fencelab_sql_json::Topic;
use yew::prelude::*;

/// An earlier win says nothing about the script on the screen: the draft may have changed since, and so may the checker.
pub fn win(parts: &ChallengeScreen, stars: &Stars) -> Html {
    let ChallengeScreen { state, data, lang, .. } = *parts;
    let is_checked = state.stage == Stage::Done;
    let checked = if is_checked {
        verdict::view(&parts.sql, &[Topic::Guard, Topic::Tried, Topic::NotTried])
            .unwrap_or_default()
    } else {
        html! { <p>{ words(lang).solved_earlier }</p> }
    };
    let guard = state
        .check
        .verdict
        .as_ref()
        .filter(|_| is_checked)
        .and_then(|verdict| verdict.sentences(Topic::Guard).next());
    let win = Win {
        condition: guard.map(with_code),
        workers: data.challenge.requests.iter().map(|request| &*request.worker).collect(),
        holds: is_checked.then(|| with_code(&data.challenge.must)),
        checked,
        stars,
        onward: data.onward.view(data.home.as_deref(), "fl-onward"),
        is_new: state.made == Some(Move::Solve),
    };
    win.view(lang)
}

pub fn buttons(parts: &ChallengeScreen) -> Html {
    let ChallengeScreen { state, data, lang, .. } = *parts;
    let verdict = state.check.verdict.as_ref();
    let text = verdict.and_then(|verdict| copied(data, verdict));
    let label = words(lang).copy_script;
    parts.sql.asking("copy", label, PageEvent::LevelCopy(text.unwrap_or_default()))
}

/// Why it works, what the reader's own code has to do, and the fixes that the reader hasn't written.
pub fn lesson(ChallengeScreen { state, data, lang, .. }: &ChallengeScreen) -> Html {
    let fixes =
        data.challenge.fixes.iter().filter(|fix| !is_same(&fix.script, &state.check.script));
    let fixes = fixes.map(|fix| {
        let title = words::other_fix(&fix.title, *lang);
        html! { <li><b>{ title }</b>{ highlight::whole(&fix.script) }</li> }
    });
    html! {
        <>
            <p>{ with_code(&data.challenge.explain) }</p>
            <p class="fl-sql-counts">{ with_code(words(*lang).row_counts) }</p>
            <ul class="fl-sql-fixes">{ each(fixes) }</ul>
        </>
    }
}

/// Apart from spacing, case and semicolons.
fn is_same(one: &str, other: &str) -> bool {
    let letters = |text: &str| -> Vec<u8> {
        let kept = text.bytes().filter(|byte| !byte.is_ascii_whitespace() && *byte != b';');
        kept.map(|byte| byte.to_ascii_lowercase()).collect()
    };
    letters(one) == letters(other)
}

/// The script, below a comment on what was checked and what it assumes. A row count that a later
/// write depends on also gets a comment of its own, which stays with its statement.
pub fn copied(
    ChallengeData { lang, challenge, .. }: &ChallengeData,
    verdict: &Reply,
) -> Option<String> {
    let Reply::Checked { report, runnable } = verdict else { return None };

    let mut comment = vec![words::from_level(&challenge.title, *lang)];
    comment.push(report.verdict.clone());
    comment.extend(verdict.sentences(Topic::Warning).map(str::to_owned));
    comment.extend([words(*lang).row_counts, words(*lang).assumes_defaults].map(str::to_owned));
    let mut text = String::new();
    // An author's title may have several lines, and each has to be a comment.
    for line in comment.iter().flat_map(|sentence| sentence.split(['\n', '\r'])) {
        text += &format!("-- {line}\n");
    }
    text.push('\n');
    for (number, line) in (0..).zip(runnable.split('\n')) {
        if report.guards.contains(&number) {
            text += &format!("-- {}\n", words(*lang).guard);
        }
        text += &format!("{line}\n");
    }
    Some(text)
}
