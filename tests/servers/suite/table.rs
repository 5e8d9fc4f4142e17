//! The table of outcomes in `recipes/README.md`: one row per case, one column per server.
//!
//! With `UPDATE=1` in the environment, each test writes its server's column; review the diff.

use crate::{fresh_row, model, writers::Outcome};
use fencelab::{
    ids::{KeyId, RowId, Value},
    store::{Policy, WriteRequest},
    token::Token,
};
use fencelab_test_servers::system::Store;
use std::{env, fs, path::Path, sync::Mutex};

/// What happens to a row, and then the request whose answer is in the table.
type Case = (&'static str, fn(&mut dyn Store, RowId) -> String);

const CASES: [Case; 13] = [
    ("`write` 42, then 41", |store, row| {
        write(store, row, 42);
        write(store, row, 41)
    }),
    ("`write` 42, then 42 again", |store, row| {
        write(store, row, 42);
        write(store, row, 42)
    }),
    ("`write` 42, then 43", |store, row| {
        write(store, row, 42);
        write(store, row, 43)
    }),
    ("`write` without a token", |store, row| send(store, row, Policy::Greater, None, 1)),
    ("`write` to a row that doesn't exist", |store, _| write(store, RowId(0), 42)),
    ("`raise` 42, then `write` 41", |store, row| {
        store.raise(row, Token(42));
        write(store, row, 41)
    }),
    ("`raise` 42, then `write` 42", |store, row| {
        store.raise(row, Token(42));
        write(store, row, 42)
    }),
    ("`raise` 42, then `write-numbered` 42, operation 1", |store, row| {
        store.raise(row, Token(42));
        send(store, row, Policy::Operation, Some(42), 1)
    }),
    ("`write-numbered` 42, operation 1, then 2", |store, row| {
        send(store, row, Policy::Operation, Some(42), 1);
        send(store, row, Policy::Operation, Some(42), 2)
    }),
    ("`write-numbered` 42, operation 1, then 1 again", |store, row| {
        send(store, row, Policy::Operation, Some(42), 1);
        send(store, row, Policy::Operation, Some(42), 1)
    }),
    ("`write-once` 41, a new key with 42, then the first again", |store, row| {
        send(store, row, Policy::Keyed, Some(41), 1);
        send(store, row, Policy::Keyed, Some(42), 2);
        send(store, row, Policy::Keyed, Some(41), 1)
    }),
    ("`write-once` 42, then a new key with 41", |store, row| {
        send(store, row, Policy::Keyed, Some(42), 1);
        send(store, row, Policy::Keyed, Some(41), 2)
    }),
    ("`decrement` with 1 left, then again", |store, row| {
        send(store, row, Policy::Any, None, 1);
        model::take_one(store, row);
        model::take_one(store, row)
    }),
];

fn write(store: &mut dyn Store, row: RowId, token: u64) -> String {
    send(store, row, Policy::Greater, Some(token), 1)
}

/// The number is that of the operation, and makes the key.
fn send(
    store: &mut dyn Store,
    row: RowId,
    policy: Policy,
    token: Option<u64>,
    number: u32,
) -> String {
    let offer = WriteRequest {
        row,
        value: Value::Number(number.into()),
        token: token.map(Token),
        operation: Some(number),
        key: Some(KeyId(row.0 * 10 + number)),
        ..WriteRequest::default()
    };
    store.write(policy, &offer)
}

/// Compares a server's answers with its column. `more` are cases that only some systems have.
pub fn check(store: &mut dyn Store, more: Vec<Outcome>) {
    let mut outcomes: Vec<Outcome> = Vec::new();
    for (case, run) in CASES {
        let row = fresh_row();
        store.create(row);
        outcomes.push((case.to_owned(), run(store, row)));
    }
    outcomes.extend(more);
    compare(&store.version(), outcomes);
}

/// Compares outcomes with the column of a server.
pub fn compare(version: &str, mut outcomes: Vec<Outcome>) {
    let name = version.split(' ').next().unwrap_or_default();

    // Other tests may write other columns at the same time.
    static FILE: Mutex<()> = Mutex::new(());
    let _alone = FILE.lock();
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../recipes/README.md");
    let document = fs::read_to_string(&path).expect("the document is there");
    let (before, rest) = document.split_once(BEGIN).expect("the table begins");
    let (found, after) = rest.split_once(END).expect("the table ends");
    let mut table = Table::parse(found);
    if env::var_os("UPDATE").is_some() {
        table.set(name, version, &outcomes);
        fs::write(&path, format!("{before}{BEGIN}{}{END}{after}", table.print()))
            .expect("it can be written");
    }
    // The lines are in the order of the first server that had them.
    let mut column = table.column(name);
    column.sort();
    outcomes.sort();
    assert_eq!(column, outcomes, "UPDATE=1 writes it anew");
}

const BEGIN: &str = "<!-- table: written by tests/servers/suite/table.rs -->\n";
const END: &str = "<!-- end of table -->";

/// What a system has no answer for.
const NOTHING: &str = "·";

/// The header, and then one line per case. The first cell of each is the case.
struct Table(Vec<Vec<String>>);

impl Table {
    fn parse(text: &str) -> Self {
        let cells = |line: &str| -> Vec<String> {
            line.trim_matches('|').split('|').map(|cell| cell.trim().to_owned()).collect()
        };
        let lines = text.lines().filter(|line| !line.starts_with("|---"));
        let mut table: Vec<_> = lines.map(cells).collect();
        if table.is_empty() {
            table.push(vec!["case".to_owned()]);
        }
        Self(table)
    }

    fn print(&self) -> String {
        let mut text = String::new();
        for (at, line) in self.0.iter().enumerate() {
            text += &format!("| {} |\n", line.join(" | "));
            if at == 0 {
                text += &format!("|{}\n", "---|".repeat(line.len()));
            }
        }
        text
    }

    fn position(&self, name: &str) -> Option<usize> {
        self.0[0].iter().position(|title| title.starts_with(name))
    }

    fn column(&self, name: &str) -> Vec<Outcome> {
        let at = self.position(name).expect("UPDATE=1 adds this server");
        let lines = self.0[1..].iter().filter(|line| line[at] != NOTHING);
        lines.map(|line| (line[0].clone(), line[at].clone())).collect()
    }

    fn set(&mut self, name: &str, version: &str, outcomes: &[Outcome]) {
        let at = self.position(name).unwrap_or(self.0[0].len());
        for line in &mut self.0 {
            line.resize(line.len().max(at + 1), NOTHING.to_owned());
            line[at] = NOTHING.to_owned();
        }
        self.0[0][at] = version.to_owned();
        let width = self.0[0].len();
        for (case, answer) in outcomes {
            let known = self.0.iter().position(|line| line[0] == *case);
            let line = known.unwrap_or_else(|| {
                let mut line = vec![NOTHING.to_owned(); width];
                line[0] = case.clone();
                self.0.push(line);
                self.0.len() - 1
            });
            self.0[line][at] = answer.clone();
        }
        // Cases that no server has any more.
        self.0.retain(|line| line[1..].iter().any(|cell| cell != NOTHING));
    }
}
