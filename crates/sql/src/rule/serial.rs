//! What's right: the results of the exercise's own script, run by one worker after the other in
//! every order.

use super::{
    clock::Clock,
    engine::{Content, Engine, Found, RunAlone, START},
    limit::Halt,
    rows::{ColumnName, Table},
};
use crate::script::value::{TOKEN, Value};
use std::time::Duration;

/// With tokens that are higher by this much, only the cells that hold a token change.
const OTHER_TOKENS: i64 = 1_000;

/// One order of the workers, and what comes of it.
#[derive(Clone, Default)]
pub(crate) struct Serial {
    pub(crate) order: Vec<usize>,
    /// How many long pauses the gaps between the turns stand for.
    pub(crate) waits: usize,
    /// One of those gaps is before the first turn.
    pub(crate) starts_late: bool,
    /// That of its [`Clock`].
    pub(crate) delay: Duration,
    /// The workers that get to the end.
    pub(crate) succeeded: Vec<usize>,
    /// The workers that change some row.
    pub(crate) writers: Vec<usize>,
    /// The result after each worker.
    pub(crate) results: Vec<Found>,
    /// After the last of them, as the engine that has run them numbers it.
    pub(crate) content: Content,
}

impl Serial {
    pub(crate) fn result(&self) -> &Found {
        &self.results[self.results.len() - 1]
    }

    /// The same run, with one more turn after this gap.
    fn and_turn(
        &self,
        engine: &mut dyn Engine,
        worker: usize,
        gap: Duration,
    ) -> Result<Self, Halt> {
        let start = engine.later(self.content, gap)?;
        let values = engine.exercise().first_values(worker, self.order.len());
        let run = engine.run_alone(start, worker, values)?;
        let mut longer = self.clone();
        longer.content = run.end(start);
        longer.starts_late |= self.order.is_empty() && !gap.is_zero();
        longer.order.push(worker);
        longer.results.push(engine.result(longer.content)?);
        if run.has_succeeded {
            longer.succeeded.push(worker);
        }
        if run
            .contents
            .iter()
            .any(|step| *step != start && engine.tables(*step) != engine.tables(start))
        {
            longer.writers.push(worker);
        }
        Ok(longer)
    }
}

/// Every order of the exercise's workers, also with time passing between them if the script reads
/// a clock. The engine has the exercise's own script.
pub(crate) fn serials(engine: &mut dyn Engine) -> Result<Vec<Serial>, Halt> {
    let gaps = Clock::gaps(engine.clock());
    let content = engine.first_content()?;
    let delay = engine.elapsed(content);
    let mut all = Vec::new();
    for order in orders(engine.exercise().workers.len()) {
        let mut serials = vec![Serial { content, delay, ..Serial::default() }];
        for worker in order {
            let mut longer = Vec::new();
            for serial in &serials {
                for (waits, gap) in gaps.iter().enumerate() {
                    let next = serial.and_turn(engine, worker, *gap)?;
                    longer.push(Serial { waits: serial.waits + waits, ..next });
                }
            }
            serials = longer;
        }
        all.append(&mut serials);
    }
    // A result that reads the clock changes by mere waiting.
    if let Some(clock) = engine.clock().filter(|clock| clock.judges) {
        for mut serial in all.clone() {
            serial.content = engine.later(serial.content, clock.long_pause)?;
            serial.waits += 1;
            serial.results.pop();
            serial.results.push(engine.result(serial.content)?);
            all.push(serial);
        }
    }
    Ok(all)
}

/// Every order of the numbers below `count`.
pub(crate) fn orders(count: usize) -> Vec<Vec<usize>> {
    let mut orders = vec![Vec::new()];
    for _ in 0..count {
        let mut longer = Vec::new();
        for order in &orders {
            let unused = (0..count).filter(|next| !order.contains(next));
            longer.extend(unused.map(|next| [&order[..], &[next]].concat()));
        }
        orders = longer;
    }
    orders
}

/// For each worker: the content after it, and whether it has succeeded.
pub(crate) fn run_in_order(
    engine: &mut dyn Engine,
    order: &[usize],
    token_offset: i64,
) -> Result<Vec<(Content, bool)>, Halt> {
    let mut content = START;
    let turns = runs_in_order(engine, order, token_offset)?.into_iter().map(|run| {
        content = run.end(content);
        (content, run.has_succeeded)
    });
    Ok(turns.collect())
}

/// The same, with the content after each step.
pub(crate) fn runs_in_order(
    engine: &mut dyn Engine,
    order: &[usize],
    token_offset: i64,
) -> Result<Vec<RunAlone>, Halt> {
    let mut content = START;
    let mut runs = Vec::new();
    for (grant, &worker) in order.iter().enumerate() {
        let mut values = engine.exercise().workers[worker].values.clone();
        if let Some(token) = engine.exercise().token(grant) {
            values.insert(TOKEN.to_owned(), Value::Integer(token + token_offset));
        }
        let run = engine.run_alone(content, worker, values)?;
        content = run.end(content);
        runs.push(run);
    }
    Ok(runs)
}

/// The columns that only ever get tokens.
pub(crate) fn token_columns(engine: &mut dyn Engine) -> Result<Vec<ColumnName>, Halt> {
    let mut ends = Vec::new();
    for order in orders(engine.exercise().workers.len()) {
        let own = run_in_order(engine, &order, 0)?;
        let other = run_in_order(engine, &order, OTHER_TOKENS)?;
        if let Some((own, other)) = own.last().zip(other.last()) {
            ends.push([engine.tables(own.0), engine.tables(other.0)]);
        }
    }
    let tokens = engine.exercise().tokens.unwrap_or_default().map(|token| token + OTHER_TOKENS);
    let start = engine.tables(START);
    let mut columns = ColumnName::all(&start);
    columns.retain(|column| only_gets_tokens(column, &start, &ends, &tokens));
    Ok(columns)
}

/// `ends` has the end of each order, with the usual tokens and with `other_tokens`.
fn only_gets_tokens(
    column: &ColumnName,
    start: &[Table],
    ends: &[[Vec<Table>; 2]],
    other_tokens: &[i64],
) -> bool {
    let mut explained = column.sorted_cells(start);
    explained.extend([Value::Null, Value::Integer(0)]);
    for token in other_tokens {
        explained.extend([Value::Integer(*token), Value::Text(token.to_string())]);
    }
    let mut has_token = false;
    for [own, other] in ends {
        let other = column.sorted_cells(other);
        if !other.iter().all(|cell| explained.contains(cell)) {
            return false;
        }
        has_token |= column.sorted_cells(own) != other;
    }
    has_token
}

/// Those of `columns` that the engine's script changes in no order.
pub(crate) fn spare_columns(
    engine: &mut dyn Engine,
    columns: &[ColumnName],
) -> Result<Vec<ColumnName>, Halt> {
    let start = engine.tables(START);
    let mut spare = columns.to_vec();
    for order in orders(engine.exercise().workers.len()) {
        for (content, _) in run_in_order(engine, &order, 0)? {
            let tables = engine.tables(content);
            spare.retain(|column| {
                is_unchanged(&column.sorted_cells(&start), &column.sorted_cells(&tables))
            });
        }
    }
    Ok(spare)
}

/// New rows may have a column's default, which we take to be NULL, 0 or what an earlier row has.
fn is_unchanged(before: &[Value], after: &[Value]) -> bool {
    if before.len() == after.len() {
        return before == after;
    }
    after
        .iter()
        .all(|cell| before.contains(cell) || [Value::Null, Value::Integer(0)].contains(cell))
}
