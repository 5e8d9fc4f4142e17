//! The tables and the requests.

use crate::ui::{list::each, listing};
use fencelab::ids::ClientId;
use fencelab_diagram::paint::colour;
use fencelab_lesson::sql::challenge::{Request, Table};
use yew::prelude::*;

/// The rows as they are now, and what each worker is asked to do.
pub fn at_hand(tables: &[Table], has_marks: bool, requests: &[Request]) -> Html {
    let asked = requests.iter().map(|request| {
        html! { <li>{ marker(requests, &request.worker) }{ &request.values }</li> }
    });
    html! {
        <div class="fl-at-hand" translate="no">
            { view(tables, has_marks) }
            <ul>{ each(asked) }</ul>
        </div>
    }
}

/// A worker's name on a badge of its colour.
pub fn marker(requests: &[Request], worker: &str) -> Html {
    let mut places = (0..).zip(requests);
    let place = places.find(|(_, request)| request.worker == worker).map_or(0, |(place, _)| place);
    listing::marker(worker, colour(ClientId(place)))
}

pub fn view(tables: &[Table], has_marks: bool) -> Html {
    each(tables.iter().map(|table| one(table, has_marks)))
}

fn one(table: &Table, has_marks: bool) -> Html {
    let header = table.columns.iter().map(|column| html! { <th>{ column }</th> });
    let rows = table.rows.iter().enumerate().map(|(place, cells)| {
        let marks = table.differs.get(place).filter(|_| has_marks);
        let cells = cells.iter().enumerate().map(|(column, cell)| {
            if marks.and_then(|marks| marks.get(column)) == Some(&true) {
                html! { <td><mark>{ cell }</mark></td> }
            } else {
                html! { <td>{ cell }</td> }
            }
        });
        html! { <tr>{ each(cells) }</tr> }
    });
    html! {
        <table class="fl-sql-table" translate="no">
            <caption>{ &table.name }</caption>
            <tbody><tr>{ each(header) }</tr>{ each(rows) }</tbody>
        </table>
    }
}
