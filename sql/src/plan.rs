//! Groups a script's statements into the steps that PostgreSQL and MySQL make atomic.

use crate::{
    database::{Access, Description, Rows},
    doubt::{self, Doubt, DoubtKind},
    file::Worker,
    mistake::{Mistake, Problem},
    statement::{Role, Statement},
    value::TOKEN,
};
use std::{collections::BTreeSet, mem::take};

/// The functions that a statement may call. They're in every build of SQLite, and always give the same result.
const FUNCTIONS: [&str; 23] = [
    "abs",
    "avg",
    "coalesce",
    "concat",
    "count",
    "group_concat",
    "hex",
    "if",
    "ifnull",
    "iif",
    "length",
    "like",
    "lower",
    "max",
    "min",
    "nullif",
    "printf",
    "replace",
    "round",
    "substr",
    "sum",
    "upper",
    "zeroblob",
];

/// A statement that reads or writes rows.
pub(crate) struct Query<'s> {
    pub(crate) statement: &'s Statement,
    /// For SQLite.
    pub(crate) text: String,
    pub(crate) writes: bool,
    /// It locks the rows that meet its `WHERE`.
    pub(crate) locks_by_condition: bool,
    /// The script inserts into one of its tables.
    pub(crate) meets_inserts: bool,
    /// The columns that a later statement uses as values.
    pub(crate) used_columns: BTreeSet<String>,
}

impl Query<'_> {
    /// How many rows it has changed or found.
    pub(crate) fn count(&self, rows: &Rows) -> u64 {
        if self.writes { rows.changed } else { rows.rows.len() as u64 }
    }
}

/// A script, ready to be run.
pub(crate) struct Plan<'s> {
    /// Each takes effect as a whole, or not at all.
    pub(crate) steps: Vec<Vec<Query<'s>>>,
    /// The first one.
    pub(crate) doubt: Option<Doubt>,
}

impl<'s> Plan<'s> {
    /// `described` has a description for each statement that reads or writes rows.
    pub(crate) fn new(
        described: &[(&'s Statement, Option<Description>)],
        workers: &[Worker],
    ) -> Result<Self, Mistake> {
        let mut plan = Self { steps: Vec::new(), doubt: None };
        let mut known = common_values(workers);
        let growing = growing_tables(described);
        let mut in_transaction = false;
        // The statements of the open transaction since its first lock.
        let mut locked = Vec::new();
        for (place, (statement, description)) in described.iter().enumerate() {
            let Some(description) = description else {
                in_transaction = statement.role == Role::Begin;
                plan.steps.extend(Some(take(&mut locked)).filter(|step| !step.is_empty()));
                continue;
            };
            if let Some(value) = statement.values().find(|value| !known.contains(&value.text)) {
                return Err(Problem::UnknownValue(value.text.clone(), known.into_iter().collect())
                    .at(value.line));
            }
            let columns: BTreeSet<_> =
                description.columns.iter().map(|column| column.to_lowercase()).collect();
            let later = described[place + 1..].iter().flat_map(|(later, _)| later.values());
            let used_columns: BTreeSet<_> =
                later.filter_map(|value| columns.get(&value.text)).cloned().collect();
            if used_columns.contains(TOKEN) {
                return Err(Problem::TokenIsTaken.at(statement.line()));
            }
            known.extend(columns.into_iter().filter(|column| {
                column.chars().all(|letter| letter.is_alphanumeric() || letter == '_')
            }));
            let writes =
                description.accesses.iter().any(|access| matches!(access, Access::Write(_)));
            let locks = writes || in_transaction && statement.has("FOR UPDATE");
            let doubt = if locks {
                doubt::about_lock(statement, description, writes)
            } else {
                (!locked.is_empty()).then_some(DoubtKind::UnlockedRead)
            };
            plan.doubt = plan.doubt.or(doubt.map(|kind| Doubt { line: statement.line(), kind }));
            let grows = |access: &Access| matches!(access, Access::Read(table) | Access::Write(table) if growing.contains(&&**table));
            let query = Query {
                statement,
                text: statement.for_sqlite(),
                writes,
                locks_by_condition: locks && !statement.has("INSERT"),
                meets_inserts: description.accesses.iter().any(grows),
                used_columns,
            };
            if in_transaction && (locks || !locked.is_empty()) {
                locked.push(query);
            } else {
                plan.steps.push(vec![query]);
            }
        }
        plan.doubt = plan.doubt.or(plan.steps.iter().find_map(|step| doubt::about_step(step)));
        Ok(plan)
    }

    /// The names of the values that this step or a later one uses.
    pub(crate) fn values_from(&self, step: usize) -> BTreeSet<&str> {
        let queries = self.steps[step..].iter().flatten();
        queries.flat_map(|query| query.statement.values()).map(|value| &*value.text).collect()
    }
}

/// The names of the values that every worker starts with.
fn common_values(workers: &[Worker]) -> BTreeSet<String> {
    let names = workers.iter().flat_map(|worker| worker.values.keys());
    let common =
        names.filter(|name| workers.iter().all(|worker| worker.values.contains_key(*name)));
    common.cloned().chain([TOKEN.to_owned()]).collect()
}

/// The tables that the script inserts into.
fn growing_tables<'d>(described: &'d [(&Statement, Option<Description>)]) -> Vec<&'d str> {
    let inserts = described.iter().filter(|(statement, _)| statement.has("INSERT"));
    let accesses = inserts
        .flat_map(|(_, description)| description)
        .flat_map(|description| &description.accesses);
    accesses
        .filter_map(|access| if let Access::Write(table) = access { Some(&**table) } else { None })
        .collect()
}

/// Refuses functions that we haven't thought through, and tables that aren't the user's.
pub(crate) fn check_accesses(
    statement: &Statement,
    description: &Description,
    tables: &[String],
) -> Result<(), Mistake> {
    for access in &description.accesses {
        match access {
            Access::Function(name) if !FUNCTIONS.contains(&&**name) => {
                return Err(Problem::unsupported(&format!("{}()", name.to_uppercase()))
                    .at(statement.line_of(name)));
            }
            Access::Read(table) | Access::Write(table)
                if !tables.iter().any(|own| own.eq_ignore_ascii_case(table))
                    && !statement.has("WITH") =>
            {
                return Err(Problem::unsupported(table).at(statement.line_of(table)));
            }
            _ => {}
        }
    }
    Ok(())
}
