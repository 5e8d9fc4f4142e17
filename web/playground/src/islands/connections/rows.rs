//! The rows above the connections. A changed value has its writer's colour, and follows the value that it has replaced.

use crate::ui::list::each;
use fencelab_lesson::sql::connections::{ScriptView, StateView, Turn};
use yew::prelude::*;

#[derive(Clone, Copy)]
struct CellPlace {
    table: usize,
    row: usize,
    column: usize,
}

pub fn view(script: &ScriptView, turns: &[&Turn], state: &StateView) -> Html {
    let mut lines = Vec::new();
    for (table, content) in state.tables.iter().enumerate() {
        if content.rows.is_empty() {
            lines.push(html! { <p><b>{ &content.name }</b><span>{ "–" }</span></p> });
        }
        for (row, values) in content.rows.iter().enumerate() {
            let cells = content.columns.iter().zip(values).enumerate().map(|(column, (name, value))| {
                let change = last_change(script, turns, CellPlace { table, row, column });
                let old = change.map(|(old, _)| html! { <s>{ old }</s> });
                let colour = change.map(|(_, writer)| writer.to_string());
                html! { <span><span>{ name }</span>{ old }<strong data-colour={colour}>{ value }</strong></span> }
            });
            lines.push(html! { <p><b>{ &content.name }</b>{ each(cells) }</p> });
        }
    }
    html! { <div class="fl-rows" translate="no">{ each(lines.into_iter()) }</div> }
}

/// The value that a cell had before, and the connection that has replaced it.
fn last_change<'a>(
    script: &'a ScriptView,
    turns: &[&Turn],
    place: CellPlace,
) -> Option<(&'a str, usize)> {
    let CellPlace { table, row, column } = place;
    let mut change = None;
    let mut before = &script.states[0].tables[table].rows;
    for turn in turns {
        let after = &script.states[turn.to].tables[table].rows;
        match before.get(row).zip(after.get(row)) {
            // After an insert or a delete, another row may be in this place.
            Some((old, new))
                if before.len() == after.len() && (before.len() == 1 || old[0] == new[0]) =>
            {
                if old[column] != new[column] {
                    change = turn.connection.map(|writer| (old[column].as_str(), writer));
                }
            }
            _ => change = None,
        }
        before = after;
    }
    change
}
