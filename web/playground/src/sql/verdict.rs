//! Shows what the checker has said.

use super::{
    SqlParts,
    check::Progress,
    editor,
    reply::{Remark, Reply},
    words::{self, words},
};
use crate::ui::{list::each, spans::with_code};
use fencelab_sql_json::Topic;
use yew::prelude::*;

/// The verdict's sentence and its list, or how far the check is. `None` before a check. The list
/// leaves out the `hidden` topics.
pub fn view(parts: &SqlParts, hidden: &[Topic]) -> Option<Html> {
    let SqlParts { check, lang, .. } = *parts;
    let Some(verdict) = &check.verdict else {
        let sentence = match check.progress {
            Progress::Idle => return None,
            Progress::Running => headline("checking", words(lang).checking),
            Progress::Stopped => headline("stopped", words(lang).stopped),
        };
        return Some(html! { <div>{ sentence }</div> });
    };
    let mut when = check.is_outdated.then(|| words(lang).before_change);
    let remarks = verdict.remarks(lang).into_iter().map(|remark| {
        let says = format!("{}{}", when.take().unwrap_or_default(), remark.says);
        html! { <>{ headline(verdict.look(), &says) }{ list(verdict, hidden) }{ way_out(parts, &remark) }</> }
    });
    Some(html! { <div data-outdated={check.is_outdated.then_some("")}>{ each(remarks) }</div> })
}

fn headline(answer: &str, sentence: &str) -> Html {
    html! { <p class="fl-tried" data-answer={answer.to_owned()}>{ with_code(sentence) }</p> }
}

fn list(verdict: &Reply, hidden: &[Topic]) -> Html {
    let shown = verdict.points().iter().filter(|point| !hidden.contains(&point.topic));
    let items = shown.map(|point| {
        let is_background = [Topic::Tried, Topic::NotTried].contains(&point.topic);
        html! { <li data-background={is_background.then_some("")}>{ with_code(&point.says) }</li> }
    });
    html! { <ul class="fl-sql-points">{ each(items) }</ul> }
}

/// A remark's help, and the way to its line. After an edit, that line may be elsewhere.
fn way_out(parts: &SqlParts, remark: &Remark) -> Html {
    let help = (!remark.help.is_empty()).then(|| html! { <div>{ with_code(&remark.help) }</div> });
    let button = remark.line.filter(|_| !parts.check.is_outdated).map(|line| {
        let field = parts.editor.clone();
        let onclick = Callback::from(move |_| editor::select_line(&field, line));
        parts.button("line", &words::go_to_line(line + 1, parts.lang), onclick)
    });
    html! { <div class="fl-sql-help">{ each(help.into_iter().chain(button)) }</div> }
}
