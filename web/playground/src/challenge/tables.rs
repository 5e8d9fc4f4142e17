//! The tables and the requests.

use super::{Parts, replay, words};
use crate::{
    draw::diagram::colour,
    ui::{list::each, listing},
};
use fencelab::ids::ClientId;
use fencelab_lesson::challenge::{Request, Table};
use yew::prelude::*;

/// Those of the order that is being replayed, or else the challenge's own.
pub fn requests<'p>(parts: &Parts<'p>) -> &'p [Request] {
    let example = replay::example(parts.state);
    example.map_or(&parts.data.challenge.requests, |example| &example.requests)
}

/// Above the script: the rows as they are now, and what each worker is asked to do.
pub fn at_hand(parts: &Parts) -> Html {
    let Parts { state, data, lang, .. } = *parts;
    let (tables, are_new) = replay::tables(state).unwrap_or((&data.challenge.tables, false));
    let requests = requests(parts).iter().map(|request| {
        html! { <li>{ marker(parts, &request.worker) }{ &request.values }</li> }
    });
    let about = replay::example(state).filter(|example| example.further_data.is_some()).map(|_| {
        let text = words::further_data(lang);
        html! { <p class="fl-further">{ text }</p> }
    });
    html! {
        <>
            <div>{ about }</div>
            <div class="fl-at-hand" translate="no">
                { view(tables, are_new) }
                <ul>{ each(requests) }</ul>
            </div>
        </>
    }
}

/// A worker's name on a badge of its colour.
pub fn marker(parts: &Parts, worker: &str) -> Html {
    let mut places = (0..).zip(requests(parts));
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
