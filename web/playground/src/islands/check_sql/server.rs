//! The way on when SQLite can't decide: the script as a file, and the command that checks it on the reader's own server.

use super::{
    CheckSqlView,
    state::Assumptions,
    words::{self, words},
};
use crate::ui::{events::PageEvent, list::each, spans::with_code};
use fencelab::wording::Lang;
use yew::prelude::*;

pub const FILE: &str = "script.sql";

/// Each kind of server, and its usual address.
const SERVERS: [(&str, &str); 2] = [
    ("PostgreSQL", "postgresql://localhost/postgres"),
    ("MySQL, MariaDB", "mysql://root@127.0.0.1:3306"),
];

pub fn offer(CheckSqlView { state, lang, sql, .. }: &CheckSqlView) -> Option<Html> {
    let lang = *lang;
    state.check.current_verdict().filter(|verdict| verdict.needs_server())?;
    let download = words::download(FILE, lang);
    let download = sql.asking("download", &download, PageEvent::SqlDownload(FILE));
    let commands = SERVERS.into_iter().map(|(server, address)| {
        let command = command(address, state.assumptions, lang);
        let copy = sql.asking("copy", words(lang).copy, PageEvent::SqlCopy(command.clone()));
        let pieces = pieces(&command).map(|piece| html! { <span>{ piece }</span> });
        html! {
            <div class="fl-sql-command" role="group" aria-label={server}>
                <b translate="no">{ server }</b>
                { copy }
                <code translate="no">{ each(pieces) }</code>
            </div>
        }
    });
    Some(html! {
        <div class="fl-sql-server">
            <h2>{ words(lang).ask_server }</h2>
            <p>{ with_code(words(lang).about_server) }</p>
            { download }
            { each(commands) }
            <div class="fl-level-copied" role="status"></div>
            <p class="fl-sql-rules">{ words(lang).use_test_server }</p>
        </div>
    })
}

/// Splits a command before each option. A line would otherwise end within `--on`, or before an option's value.
fn pieces(command: &str) -> impl Iterator<Item = &str> {
    let mut rest = command;
    std::iter::from_fn(move || {
        let end = rest.find(" --").map_or(rest.len(), |space| space + 1);
        let (piece, after) = rest.split_at(end);
        rest = after;
        (!piece.is_empty()).then_some(piece)
    })
}

/// It assumes what the page does, and answers in its language.
pub(super) fn command(address: &str, assumptions: Assumptions, lang: Lang) -> String {
    let mut command = format!("fencelab explore {FILE} --on {address}");
    if assumptions.has_fault {
        command += " --faults 1";
    }
    if assumptions.short_pauses {
        command += " --short-pauses";
    }
    if lang == Lang::Zh {
        command += " --lang zh";
    }
    command
}
