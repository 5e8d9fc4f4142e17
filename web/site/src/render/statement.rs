//! An SQL statement to try: the reader picks a case, and sees what SQLite answered. Radio buttons and the style sheet
//! do that, so it needs no script.

use crate::{
    content::sql::{Case, Statement, Table},
    render::code,
};
use fencelab::{pick, say, wording::Lang};
use maud::{Html, html};

/// `line` is where it stands in the prose, which keeps its ids apart from those of another.
pub fn to_try(statement: &Statement, line: usize, lang: Lang) -> Html {
    let text = code::block(statement.text.trim_end(), "sql");
    let Some(first) = statement.cases.first() else { return text };
    // No heading gets an id with a capital letter.
    let group = format!("Sql{line}");
    html! {
        div.try-sql {
            (text)
            div.try-cases role="radiogroup" aria-label=(pick!(lang,
                zh: "用哪个令牌执行",
                en: "The token to run it with")) {
                @for (place, case) in statement.cases.iter().enumerate() {
                    @let id = format!("{group}-{place}");
                    label {
                        input type="radio" name=(group) aria-describedby=(id);
                        (label(case, first, lang))
                    }
                    div.try-answer id=(id) data-changed=(case.changed) { (answer(case, statement.table, lang)) }
                }
                div.try-answer.try-open { (question(first, statement.table, lang)) }
            }
        }
    }
}

/// The token and, if it differs from the first case's, the row.
fn label(case: &Case, first: &Case, lang: Lang) -> Html {
    html! {
        span { (pick!(lang, zh: "令牌", en: "token ")) b { (case.token) } }
        @if case.before != first.before {
            " "
            small {
                @match &case.before {
                    Some(fence) => (say!(lang, zh: "fence是{fence}", en: "fence is {fence}")),
                    None => (no_row(lang)),
                }
            }
        }
    }
}

fn question(case: &Case, table: Table, lang: Lang) -> Html {
    let (column, value) = (table.column(), table.new_value());
    html! {
        p.try-count { (pick!(lang, zh: "会更新几行？", en: "How many rows change?")) }
        (row(case, table, &cells("?", "?"), lang))
        p {
            (say!(lang,
                zh: "要把{column}改成{value}。先猜，再选一个令牌执行。",
                en: "The new {column} is {value}. Guess, and then pick a token to run it."))
        }
    }
}

fn answer(case: &Case, table: Table, lang: Lang) -> Html {
    let (count, rows) = (case.changed, if case.changed == 1 { "row" } else { "rows" });
    let after = match (case.value, &case.after) {
        (Some(value), Some(fence)) => cells(&value.to_string(), fence),
        _ => no_cells(lang),
    };
    html! {
        p.try-count { (say!(lang, zh: "更新了{count}行", en: "{count} {rows} changed")) }
        (row(case, table, &after, lang))
        p { (code::inline(case.note.in_lang(lang))) }
    }
}

/// The row before the statement, and after it.
fn row(case: &Case, table: Table, after: &Html, lang: Lang) -> Html {
    let before = match &case.before {
        Some(fence) => cells(&table.old_value().to_string(), fence),
        None => no_cells(lang),
    };
    html! {
        table {
            tr { td {} th scope="col" translate="no" { (table.column()) } th scope="col" translate="no" { "fence" } }
            tr { th scope="row" { (pick!(lang, zh: "执行前", en: "before")) } (before) }
            tr { th scope="row" { (pick!(lang, zh: "执行后", en: "after")) } (after) }
        }
    }
}

fn cells(value: &str, fence: &str) -> Html {
    html! { td { (value) } td.try-fence { (fence) } }
}

fn no_cells(lang: Lang) -> Html {
    html! { td.try-none colspan="2" { (no_row(lang)) } }
}

fn no_row(lang: Lang) -> &'static str {
    pick!(lang, zh: "没有这一行", en: "no such row")
}
