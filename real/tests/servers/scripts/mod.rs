//! Puts the SQL checker's verdicts to the test, with a connection for each worker.

mod cases;
mod worker;

use crate::{MYSQL, POSTGRESQL};
use cases::Case;
use fencelab::explore::Answer;
use fencelab_real::system::{postgresql, sql::Client};
use fencelab_sql::{Cause, DoubtKind, EventKind, Example, Rows, Statement, Values};
use proptest::{
    prelude::RngExt,
    test_runner::{RngAlgorithm, TestRng},
};
use std::time::Duration;
use worker::{Connection, Flavor, Worker};

/// For each safe script.
const SCHEDULES: usize = 12;

/// A statement that takes longer is probably waiting for a lock, so others go on. If it isn't, that's a schedule, too.
const PATIENCE: Duration = Duration::from_millis(10);

const FIRST_TOKEN: u32 = 41;

#[test]
fn postgresql_agrees() {
    agrees(Flavor::Postgresql, &POSTGRESQL.port());
}

#[test]
fn mysql_agrees() {
    agrees(Flavor::Mysql, &MYSQL.port());
}

fn agrees(flavor: Flavor, port: &str) {
    let mut server = Server {
        admin: Connection::open(flavor, port),
        workers: (0..3).map(|_| Worker::new(Connection::open(flavor, port))).collect(),
    };
    let mut random = TestRng::from_seed(RngAlgorithm::ChaCha, &[45; 32]);
    let mut waits = 0;
    // MySQL has no `ON CONFLICT`.
    for case in cases::all()
        .iter()
        .filter(|case| flavor == Flavor::Postgresql || !case.text.contains("ON CONFLICT"))
    {
        if let Some(example) = &case.report.example {
            server.replay(case, example);
            continue;
        }
        let serials: Vec<_> = orders(case.exercise.workers.len())
            .iter()
            .map(|order| server.in_turn(case, &case.own, order))
            .collect();
        if case.report.answer == Answer::Safe {
            for _ in 0..SCHEDULES {
                let end = server.at_random(case, &mut random, &mut waits);
                assert!(
                    serials.iter().any(|serial| serial.explains(&end)),
                    "{}\n{end:?}",
                    case.text
                );
            }
        } else {
            // Nothing else is claimed.
            let end = server.in_turn(case, &case.answer, &serials[0].order);
            assert_eq!(end.result, serials[0].result, "{}", case.text);
        }
    }
    assert!(waits > 0, "no transactions have met");
}

/// Why rows that come and go keep a script from being called safe.
#[test]
fn postgresql_misses_a_row_that_is_not_committed() {
    let setup = "CREATE TABLE offer (is_current int); INSERT INTO offer VALUES (1);";
    let script = "BEGIN; UPDATE offer SET is_current = 0; INSERT INTO offer VALUES (1);";
    let result = "SELECT sum(is_current) FROM offer;";
    let case = Case::new(
        &format!("{setup}\n-- worker A, B\n{script} COMMIT;\n-- result\n{result}"),
        None,
        0,
    );
    assert_eq!(case.report.doubt.map(|doubt| doubt.kind), Some(DoubtKind::NewRows));
    let [mut first, mut second] =
        [(); 2].map(|()| Client::connect(&postgresql::SQL, &POSTGRESQL.port()));
    first.ask(setup);
    first.ask(script);
    assert_eq!(second.start(script, &mut first), None);
    first.ask("COMMIT;");
    second.answer();
    second.ask("COMMIT;");
    assert_eq!(first.ask(result), "2");
}

/// How a run has ended. Workers are given by their index.
#[derive(Debug)]
struct End {
    /// In the order of their first grants.
    order: Vec<usize>,
    at_first_try: Vec<usize>,
    succeeded: Vec<usize>,
    result: Vec<Vec<String>>,
}

impl End {
    /// The rule of `docs/sql.md`, for an end of the exercise's script with one worker after the other.
    fn explains(&self, other: &Self) -> bool {
        let in_own_order = self.order.iter().filter(|worker| other.at_first_try.contains(worker));
        let in_its_order = other.order.iter().filter(|worker| other.at_first_try.contains(worker));
        self.result == other.result
            && other.succeeded.iter().all(|worker| self.succeeded.contains(worker))
            && in_own_order.eq(in_its_order)
    }
}

fn orders(count: usize) -> Vec<Vec<usize>> {
    let Some(last) = count.checked_sub(1) else { return vec![Vec::new()] };
    let with_last = |order: Vec<usize>| {
        (0..count).map(move |place| [&order[..place], &[last], &order[place..]].concat())
    };
    orders(last).into_iter().flat_map(with_last).collect()
}

/// As the clients print them.
fn cells(tables: &[Rows]) -> Vec<Vec<String>> {
    let rows = tables.iter().flat_map(|table| &table.rows);
    let mut rows: Vec<Vec<_>> = rows
        .map(|row| row.iter().map(|cell| cell.to_string().replace('\'', "")).collect())
        .collect();
    rows.sort();
    rows
}

struct Server {
    admin: Connection,
    workers: Vec<Worker>,
}

impl Server {
    fn reset(&mut self, case: &Case, migration: &[Statement]) {
        self.admin.clear();
        for statement in case.exercise.setup.iter().chain(migration) {
            self.admin.ask(&statement.with_values(&Values::new()));
        }
    }

    fn end(&mut self, case: &Case, order: Vec<usize>, at_first_try: Vec<usize>) -> End {
        let queries = case.exercise.result.iter().map(|query| query.with_values(&Values::new()));
        let mut result: Vec<_> = queries.flat_map(|query| self.admin.ask(&query).rows).collect();
        result.sort();
        End { succeeded: self.succeeded(&order), order, at_first_try, result }
    }

    fn succeeded(&self, workers: &[usize]) -> Vec<usize> {
        workers.iter().copied().filter(|worker| self.workers[*worker].has_succeeded).collect()
    }

    fn in_turn(&mut self, case: &Case, script: &cases::Prepared, order: &[usize]) -> End {
        self.reset(case, &script.migration);
        for (token, &index) in (FIRST_TOKEN..).zip(order) {
            self.workers[index].grant(script, &case.exercise.workers[index], token);
            self.workers[index].finish();
        }
        self.end(case, order.to_vec(), self.succeeded(order))
    }

    fn at_random(&mut self, case: &Case, random: &mut TestRng, waits: &mut u32) -> End {
        self.reset(case, &case.answer.migration);
        let count = case.exercise.workers.len();
        let mut tokens = FIRST_TOKEN..;
        let mut order = Vec::new();
        let mut faults = case.report.settings.faults;
        loop {
            let open: Vec<_> = (0..count)
                .filter(|index| !order.contains(index) || self.workers[*index].is_running())
                .collect();
            if open.is_empty() {
                break;
            }
            let index = open[random.random_range(0..open.len())];
            let worker = &mut self.workers[index];
            if !order.contains(&index) {
                order.push(index);
                worker.grant(
                    &case.answer,
                    &case.exercise.workers[index],
                    tokens.next().expect("they never end"),
                );
            } else if worker.step(PATIENCE).is_none() {
                *waits += 1;
            } else if faults > 0 && random.random_ratio(1, 4) {
                faults -= 1;
                if random.random() { worker.crash() } else { worker.lose_answer() }
            }
        }
        let at_first_try = self.succeeded(&order);
        for (&index, token) in
            order.iter().filter(|index| !at_first_try.contains(index)).zip(tokens)
        {
            self.workers[index].grant(&case.answer, &case.exercise.workers[index], token);
            self.workers[index].finish();
        }
        self.end(case, order, at_first_try)
    }

    /// Each statement finds or changes as many rows as the example says, and the damage is the same.
    fn replay(&mut self, case: &Case, example: &Example) {
        let index_of = |name: &String| {
            case.exercise
                .workers
                .iter()
                .position(|worker| worker.name == *name)
                .expect("it's a worker")
        };
        let right_order: Vec<_> = example.right_order.iter().map(index_of).collect();
        let right = self.in_turn(case, &case.own, &right_order);
        self.reset(case, &case.answer.migration);
        for event in &example.events {
            let index = index_of(&event.worker);
            let worker = &mut self.workers[index];
            match &event.kind {
                EventKind::Granted { token, .. } => {
                    worker.grant(&case.answer, &case.exercise.workers[index], *token)
                }
                EventKind::Ran { line, rows, .. } => {
                    assert_eq!(worker.run_line(*line), *rows, "{}\n{event:?}", case.text)
                }
                EventKind::AnswerLost => worker.lose_answer(),
                EventKind::Crashed => worker.crash(),
                EventKind::Succeeded => assert!(worker.has_succeeded, "{}", case.text),
                EventKind::Rejected { .. } => {
                    assert!(!worker.has_succeeded && !worker.is_running(), "{}", case.text)
                }
                EventKind::Expired => {}
            }
        }
        let end = self.end(case, right_order, Vec::new());
        assert_eq!(
            (&end.result, &right.result),
            (&cells(&example.result), &cells(&example.right)),
            "{}",
            case.text
        );
        match &example.cause {
            Cause::WrongSuccess(name) => assert!(
                end.succeeded.contains(&index_of(name))
                    && !right.succeeded.contains(&index_of(name))
            ),
            _ => assert_ne!(end.result, right.result, "{}", case.text),
        }
    }
}
