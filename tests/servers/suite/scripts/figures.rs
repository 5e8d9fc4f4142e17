//! Runs every order of the course's figures of connections on real servers, and expects the rows that the figures show.

use super::Database;
use crate::pages;
use fencelab_sql::{
    EventKind, Exercise, Rows, ScheduleState, Sqlite, Transition, Values, schedules,
    server::Connection,
};

const DATABASE: &str = "figures";

#[test]
fn postgresql_gives_the_rows_of_each_figure() {
    assert_same_rows(&Database::postgresql(), &scripts());
}

#[test]
fn mysql_gives_the_rows_of_each_figure_whose_syntax_it_has() {
    let mut scripts = scripts();
    scripts.retain(|file| !pages::text(file).contains("RETURNING"));
    assert_same_rows(&Database::mysql(), &scripts);
}

fn scripts() -> Vec<String> {
    let mut files = Vec::new();
    for folder in pages::all("").iter().filter_map(|page| page.strip_suffix("en.md")) {
        let lesson: toml::Table =
            pages::text(&format!("{folder}lesson.toml")).parse().expect(folder);
        let Some(figures) = lesson.get("connections").and_then(toml::Value::as_table) else {
            continue;
        };
        for script in
            figures.values().flat_map(|figure| figure["scripts"].as_array().expect(folder))
        {
            let file = script["file"].as_str().expect(folder);
            files.push(
                file.strip_prefix("/lessons/")
                    .map_or_else(|| format!("{folder}{file}"), str::to_owned),
            );
        }
    }
    assert!(files.len() >= 8, "{files:?}: are they still found?");
    files
}

fn run(connection: &mut dyn Connection, statement: &str) -> Rows {
    connection.run(&[statement.to_owned()]).expect(statement).remove(0)
}

/// Every way from this state to an end.
fn orders(states: &[ScheduleState], from: usize) -> Vec<Vec<&Transition>> {
    if states[from].transitions.is_empty() {
        return vec![Vec::new()];
    }
    let mut all = Vec::new();
    for first in &states[from].transitions {
        all.extend(orders(states, first.to).into_iter().map(|rest| [vec![first], rest].concat()));
    }
    all
}

fn assert_same_rows(server: &Database, files: &[String]) {
    let mut admin = server.0.connect(None).expect("it connects");
    run(&mut *admin, &format!("CREATE DATABASE {DATABASE}"));
    let connect = || server.0.connect(Some(DATABASE)).expect("it connects");

    for file in files {
        // A connection remembers the columns of each query, and the scripts have different tables.
        let mut observer = connect();
        let exercise = Exercise::parse(&pages::text(file)).expect(file);
        let states = schedules(&mut Sqlite::new().expect("it opens"), &exercise).expect(file);
        let mut workers: Vec<_> = exercise.workers.iter().map(|_| connect()).collect();
        for order in orders(&states, 0) {
            for statement in &exercise.setup {
                run(&mut *observer, &statement.with_values(&Values::new()));
            }
            for transition in order {
                if let Some(worker) = transition.worker {
                    assert_same_answers(&mut *workers[worker], transition);
                }
                for table in &states[transition.to].tables {
                    let found =
                        run(&mut *observer, &format!("SELECT * FROM {} ORDER BY 1", table.name));
                    assert_eq!(found.rows, table.rows.rows, "{file}: {transition:?}");
                }
            }
            run(&mut *observer, &format!("DROP TABLE {}", exercise.table_names().join(", ")));
        }
    }
}

fn assert_same_answers(connection: &mut dyn Connection, transition: &Transition) {
    for statement in &transition.statements {
        let answers = connection.run(std::slice::from_ref(&statement.text));
        if let Err(error) = &answers {
            // A unique key has to reject the worker in the figure, too.
            let is_duplicate = format!("{error:?}").to_lowercase().contains("duplicate");
            assert!(is_duplicate && transition.rejects, "{}: {error:?}", statement.text);
            return;
        }
        let EventKind::Ran { writes, rows, returned, .. } = &statement.event else {
            unreachable!("{} has no row count", statement.text)
        };
        let answer = answers.expect(&statement.text).remove(0);
        let count = if *writes { answer.changed } else { answer.rows.len() as u64 };
        let values: Vec<_> = returned.iter().map(|(_, value)| value.clone()).collect();
        assert_eq!((count, answer.rows.concat()), (*rows, values), "{}", statement.text);
    }
}
