//! What's right: the results of the exercise's own script, run by one worker after the other in every order.

use crate::{
    contents::{Content, Contents, Halt, START, no_values, quoted},
    database::{Access, Rows},
    file::{Exercise, Worker},
    mistake::Problem,
    plan::Plan,
    statement::Statement,
    value::{TOKEN, Value, Values},
};

/// The token of the first grant.
pub(crate) const FIRST_TOKEN: u32 = 41;

/// With tokens that are higher by this much, only the cells that hold a token change.
const OTHER_TOKENS: u32 = 1_000;

/// One order of the workers, and what comes of it.
pub(crate) struct Serial {
    pub(crate) order: Vec<usize>,
    /// The workers that get to the end.
    pub(crate) succeeded: Vec<usize>,
    pub(crate) result: Vec<Rows>,
}

/// The queries for what matters, each with its statement if the text has one.
pub(crate) struct ResultQueries<'e>(Vec<(String, Option<&'e Statement>)>);

impl ResultQueries<'_> {
    pub(crate) fn run(&self, contents: &mut Contents, content: Content) -> Result<Vec<Rows>, Halt> {
        self.0.iter().map(|(query, statement)| contents.query(content, query, *statement)).collect()
    }
}

/// What a worker knows when it has got the lock.
pub(crate) fn with_token(worker: &Worker, token: u32) -> Values {
    let mut values = worker.values.clone();
    values.insert(TOKEN.to_owned(), Value::Integer(token.into()));
    values
}

/// Runs the whole script for one worker. Returns the content afterwards, and whether it has succeeded.
pub(crate) fn run_alone(
    contents: &mut Contents,
    plan: &Plan,
    mut content: Content,
    mut values: Values,
) -> Result<(Content, bool), Halt> {
    for step in 0..plan.steps.len() {
        let stepped = contents.step(plan, step, content, &values)?;
        content = stepped.content;
        let Some(after) = &stepped.values else { return Ok((content, false)) };
        values.clone_from(after);
    }
    Ok((content, true))
}

/// Every order of the exercise's workers, and the queries that their results come from.
pub(crate) fn serials<'e>(
    exercise: &'e Exercise,
    contents: &mut Contents,
) -> Result<(Vec<Serial>, ResultQueries<'e>), Halt> {
    let plan = contents.plan(&exercise.script, &exercise.workers)?;
    let orders = orders(exercise.workers.len());
    let ends = |contents: &mut Contents, first_token| -> Result<Vec<_>, Halt> {
        orders
            .iter()
            .map(|order| run_in_order(contents, &plan, &exercise.workers, order, first_token))
            .collect()
    };
    let own = ends(contents, FIRST_TOKEN)?;
    let queries = if exercise.result.is_empty() {
        let other = ends(contents, FIRST_TOKEN + OTHER_TOKENS)?;
        let pairs: Vec<_> =
            own.iter().zip(&other).map(|((own, _), (other, _))| [*own, *other]).collect();
        all_tables(contents, &pairs)?
    } else {
        given(&exercise.result, contents)?
    };
    let mut serials = Vec::new();
    for (order, (content, succeeded)) in orders.iter().cloned().zip(own) {
        serials.push(Serial { order, succeeded, result: queries.run(contents, content)? });
    }
    Ok((serials, queries))
}

fn orders(count: usize) -> Vec<Vec<usize>> {
    let mut orders = vec![Vec::new()];
    for _ in 0..count {
        let longer = |order: &Vec<usize>| -> Vec<_> {
            (0..count)
                .filter(|next| !order.contains(next))
                .map(|next| [&order[..], &[next]].concat())
                .collect()
        };
        orders = orders.iter().flat_map(longer).collect();
    }
    orders
}

/// Returns the content at the end, and who has succeeded.
fn run_in_order(
    contents: &mut Contents,
    plan: &Plan,
    workers: &[Worker],
    order: &[usize],
    first_token: u32,
) -> Result<(Content, Vec<usize>), Halt> {
    let mut content = START;
    let mut succeeded = Vec::new();
    for (token, &worker) in (first_token..).zip(order) {
        let (after, has_succeeded) =
            run_alone(contents, plan, content, with_token(&workers[worker], token))?;
        content = after;
        succeeded.extend(has_succeeded.then_some(worker));
    }
    Ok((content, succeeded))
}

fn given<'e>(
    statements: &'e [Statement],
    contents: &mut Contents,
) -> Result<ResultQueries<'e>, Halt> {
    for statement in statements {
        no_values(statement)?;
        if contents
            .describe(statement)?
            .accesses
            .iter()
            .any(|access| matches!(access, Access::Write(_)))
        {
            return Err(Problem::ResultIsNoQuery.at(statement.line()).into());
        }
    }
    Ok(ResultQueries(
        statements.iter().map(|statement| (statement.for_sqlite(), Some(statement))).collect(),
    ))
}

/// Every table, less the columns that only ever get tokens. `ends` has the end of each order, with the usual tokens and with others.
fn all_tables(
    contents: &mut Contents,
    ends: &[[Content; 2]],
) -> Result<ResultQueries<'static>, Halt> {
    let mut queries = Vec::new();
    for table in contents.tables.clone().iter().filter(|table| !table.starts_with("sqlite_")) {
        let table = quoted(table);
        let mut kept = Vec::new();
        for column in contents.query(START, &format!("SELECT * FROM {table}"), None)?.columns {
            let column = quoted(&column);
            if !only_gets_tokens(contents, &format!("SELECT {column} FROM {table}"), ends)? {
                kept.push(column);
            }
        }
        if !kept.is_empty() {
            queries.push((format!("SELECT {} FROM {table}", kept.join(", ")), None));
        }
    }
    Ok(ResultQueries(queries))
}

fn only_gets_tokens(
    contents: &mut Contents,
    query: &str,
    ends: &[[Content; 2]],
) -> Result<bool, Halt> {
    let mut cells = |content| -> Result<Vec<Value>, Halt> {
        Ok(contents.query(content, query, None)?.rows.concat())
    };
    let mut untouched = cells(START)?;
    untouched.extend([Value::Null, Value::Integer(0)]);
    let is_token = |cell: &Value, first: u32| {
        let mut tokens = (first..).take(ends.len()).map(i64::from);
        tokens
            .any(|token| *cell == Value::Integer(token) || *cell == Value::Text(token.to_string()))
    };
    let mut has_token = false;
    for &[own, other] in ends {
        let (own, other) = (cells(own)?, cells(other)?);
        let is_explained =
            |cell: &Value| untouched.contains(cell) || is_token(cell, FIRST_TOKEN + OTHER_TOKENS);
        if !other.iter().all(is_explained) {
            return Ok(false);
        }
        has_token |= own != other;
    }
    Ok(has_token)
}
