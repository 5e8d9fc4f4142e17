//! What's right: the results of the exercise's own script, run by one worker after the other in
//! every order.

use crate::{
    contents::{Content, Contents, Halt, START, quoted},
    database::Rows,
    runner::Runner,
    statement::{Statement, sqlite_text},
    value::{TOKEN, Value},
};
use rustc_hash::FxHashMap;
use std::rc::Rc;

/// With tokens that are higher by this much, only the cells that hold a token change.
const OTHER_TOKENS: i64 = 1_000;

/// What each of some queries returns.
pub(crate) type Found = Rc<[Rows]>;

/// One order of the workers, and what comes of it.
pub(crate) struct Serial {
    pub(crate) order: Vec<usize>,
    /// The workers that get to the end.
    pub(crate) succeeded: Vec<usize>,
    /// The result after each worker.
    pub(crate) results: Vec<Found>,
}

impl Serial {
    pub(crate) fn result(&self) -> &Found {
        &self.results[self.results.len() - 1]
    }
}

/// Some queries, and what they've returned for each content.
pub(crate) struct Queries {
    /// Each with its statement, if the text has one.
    texts: Vec<(String, Option<Statement>)>,
    found: FxHashMap<Content, Found>,
}

impl Queries {
    pub(crate) fn of(statements: &[Statement]) -> Self {
        let texts =
            statements.iter().map(|own| (sqlite_text(&own.tokens), Some(own.clone()))).collect();
        Self { texts, found: FxHashMap::default() }
    }

    /// The same queries, for contents that are numbered anew.
    pub(crate) fn reset(self) -> Self {
        Self { found: FxHashMap::default(), ..self }
    }

    pub(crate) fn run(&mut self, contents: &mut Contents, content: Content) -> Result<Found, Halt> {
        if let Some(known) = self.found.get(&content) {
            return Ok(Rc::clone(known));
        }
        let found =
            self.texts.iter().map(|(text, own)| contents.query(content, text, own.as_ref()));
        let found: Found = found.collect::<Result<_, _>>().map_err(Halt::in_exercise)?;
        contents.spend(found.iter().map(Rows::bytes).sum())?;
        self.found.insert(content, Rc::clone(&found));
        Ok(found)
    }

    /// All tables, less the columns that only ever get tokens.
    pub(crate) fn of_all_tables(runner: &mut Runner) -> Result<Self, Halt> {
        let mut ends = Vec::new();
        for order in orders(runner.exercise.workers.len()) {
            let own = run_in_order(runner, &order, 0)?;
            let other = run_in_order(runner, &order, OTHER_TOKENS)?;
            ends.extend(own.last().zip(other.last()).map(|(own, other)| [own.0, other.0]));
        }
        let tokens = runner.exercise.tokens.unwrap_or_default().map(|token| token + OTHER_TOKENS);
        let mut texts = Vec::new();
        for table in runner.contents.tables(START) {
            let mut kept = Vec::new();
            for column in &table.rows.columns {
                if !only_gets_tokens(&runner.contents, [&table.name, column], &ends, &tokens) {
                    kept.push(quoted(column));
                }
            }
            if !kept.is_empty() {
                let text = format!("SELECT {} FROM {}", kept.join(", "), quoted(&table.name));
                texts.push((text, None));
            }
        }
        Ok(Self { texts, found: FxHashMap::default() })
    }
}

/// Every order of the exercise's workers. The runner has the exercise's own script.
pub(crate) fn serials(runner: &mut Runner, result: &mut Queries) -> Result<Vec<Serial>, Halt> {
    let mut serials = Vec::new();
    for order in orders(runner.exercise.workers.len()) {
        let mut succeeded = Vec::new();
        let mut results = Vec::new();
        for (worker, (content, has_succeeded)) in order.iter().zip(run_in_order(runner, &order, 0)?)
        {
            results.push(result.run(&mut runner.contents, content)?);
            if has_succeeded {
                succeeded.push(*worker);
            }
        }
        serials.push(Serial { order, succeeded, results });
    }
    Ok(serials)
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
fn run_in_order(
    runner: &mut Runner,
    order: &[usize],
    token_offset: i64,
) -> Result<Vec<(Content, bool)>, Halt> {
    let mut content = START;
    let mut turns = Vec::new();
    for (grant, &worker) in order.iter().enumerate() {
        let mut values = runner.exercise.workers[worker].values.clone();
        if let Some(token) = runner.exercise.token(grant) {
            values.insert(TOKEN.to_owned(), Value::Integer(token + token_offset));
        }
        let values = runner.keep_for(0, values)?;
        let contents = runner.run_alone(content, values)?;
        content = contents.last().copied().unwrap_or(content);
        turns.push((content, contents.len() == runner.plan.steps.len()));
    }
    Ok(turns)
}

/// `ends` has the end of each order, with the usual tokens and with `other_tokens`.
fn only_gets_tokens(
    contents: &Contents,
    names: [&String; 2],
    ends: &[[Content; 2]],
    other_tokens: &[i64],
) -> bool {
    let mut explained = sorted_cells(contents, START, names);
    explained.extend([Value::Null, Value::Integer(0)]);
    for token in other_tokens {
        explained.extend([Value::Integer(*token), Value::Text(token.to_string())]);
    }
    let mut has_token = false;
    for &[own, other] in ends {
        let other = sorted_cells(contents, other, names);
        if !other.iter().all(|cell| explained.contains(cell)) {
            return false;
        }
        has_token |= sorted_cells(contents, own, names) != other;
    }
    has_token
}

fn sorted_cells(
    contents: &Contents,
    content: Content,
    [table, column]: [&String; 2],
) -> Vec<Value> {
    let Some(rows) = contents.table(content, &table.to_lowercase()) else { return Vec::new() };
    let mut cells: Vec<_> = rows.cells(&column.to_lowercase()).cloned().collect();
    cells.sort();
    cells
}
