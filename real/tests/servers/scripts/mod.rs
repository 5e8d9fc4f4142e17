//! Puts the SQL checker's verdicts to the test, with a connection for each worker.

mod cases;
mod worker;

use crate::{MYSQL, POSTGRESQL};
use cases::{Case, Prepared};
use fencelab::explore::Answer;
use fencelab_real::system::{postgresql, sql::Client};
use fencelab_sql::{DoubtKind, EventKind, Example, RightTurn, Role, Rows, Rule, Statement, Values};
use proptest::{
    prelude::RngExt,
    test_runner::{RngAlgorithm, TestRng},
};
use std::{mem::take, time::Duration};
use worker::{Connection, Flavor, Worker};

/// For each safe script.
const SCHEDULES: usize = 12;

/// A statement that takes longer is probably waiting for a lock, so others go on. If it isn't, that's a schedule, too.
const PATIENCE: Duration = Duration::from_millis(10);

const ONLY_POSTGRESQL: [&str; 2] = ["ON CONFLICT", "RETURNING"];
const ONLY_MYSQL: [&str; 5] = ["ENGINE=", "UNIQUE KEY", "INSERT IGNORE", "IFNULL", "MODIFY"];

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
    let foreign: &[&str] = if flavor == Flavor::Mysql { &ONLY_POSTGRESQL } else { &ONLY_MYSQL };
    let mut cases: Vec<_> = cases::all().iter().collect();
    cases.retain(|case| !foreign.iter().any(|words| case.text.contains(words)));
    for case in cases {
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
                let [first_tries, end] = server.at_random(case, &mut random, &mut waits);
                // If all have succeeded, that's the end.
                if first_tries.succeeded.len() < first_tries.order.len() {
                    let is_right = server.explains_first_tries(case, &first_tries);
                    assert!(is_right, "{}\n{first_tries:?}", case.text);
                }
                assert!(
                    serials.iter().any(|serial| serial.explains(&end, case)),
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
    /// The rule of `docs/sql.md` after the retries, for an end of the exercise's script with one worker after the other.
    fn explains(&self, other: &Self, case: &Case) -> bool {
        let in_own_order = self.order.iter().filter(|worker| other.at_first_try.contains(worker));
        let in_its_order = other.order.iter().filter(|worker| other.at_first_try.contains(worker));
        self.result == other.result
            && other.succeeded.iter().all(|worker| self.succeeded.contains(worker))
            && (case.exercise.tokens.is_none() || in_own_order.eq(in_its_order))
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

    fn rows(&mut self, queries: &[String]) -> Vec<Vec<String>> {
        let mut rows: Vec<_> =
            queries.iter().flat_map(|query| self.admin.ask(query).rows).collect();
        rows.sort();
        rows
    }

    /// What the queries below `-- never` find among the committed rows.
    fn forbidden(&mut self, case: &Case) -> Vec<Vec<String>> {
        let never = case.exercise.never.iter().map(|query| query.with_values(&Values::new()));
        self.rows(&never.collect::<Vec<_>>())
    }

    fn end(&mut self, case: &Case, order: Vec<usize>, at_first_try: Vec<usize>) -> End {
        End {
            succeeded: self.succeeded(&order),
            order,
            at_first_try,
            result: self.rows(&case.result),
        }
    }

    fn succeeded(&self, workers: &[usize]) -> Vec<usize> {
        workers.iter().copied().filter(|worker| self.workers[*worker].has_succeeded).collect()
    }

    /// Runs one worker after the other, and returns the result.
    fn run(&mut self, case: &Case, script: &Prepared, turns: &[RightTurn]) -> Vec<Vec<String>> {
        self.reset(case, &script.migration);
        for turn in turns {
            let index = index_of(case, &turn.worker);
            self.workers[index].grant(script, &case.exercise.workers[index], turn.token);
            self.workers[index].run_until(turn.stops_before);
        }
        self.rows(&case.result)
    }

    fn in_turn(&mut self, case: &Case, script: &Prepared, order: &[usize]) -> End {
        self.run(case, script, &whole_turns(case, order));
        self.end(case, order.to_vec(), self.succeeded(order))
    }

    /// The rule before the retries: a worker that hasn't succeeded may stop anywhere.
    fn explains_first_tries(&mut self, case: &Case, end: &End) -> bool {
        let statements = case.answer.statements.iter().filter(|(own, _)| own.role == Role::Rows);
        let stops = 0..=statements.count();
        let mut runs = vec![whole_turns(case, &end.order)];
        for (place, worker) in end.order.iter().enumerate() {
            if end.at_first_try.contains(worker) {
                continue;
            }
            for mut run in take(&mut runs) {
                for stop in stops.clone() {
                    run[place].stops_before = Some(stop);
                    runs.push(run.clone());
                }
            }
        }
        runs.iter().any(|run| self.run(case, &case.answer, run) == end.result)
    }

    /// How it stands before the retries, and after them.
    fn at_random(&mut self, case: &Case, random: &mut TestRng, waits: &mut u32) -> [End; 2] {
        self.reset(case, &case.answer.migration);
        let count = case.exercise.workers.len();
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
                let token = case.exercise.token(order.len());
                worker.grant(&case.answer, &case.exercise.workers[index], token);
                order.push(index);
            } else if worker.step(PATIENCE).is_none() {
                *waits += 1;
            } else if faults > 0 && random.random_ratio(1, 4) {
                faults -= 1;
                if random.random() { worker.crash() } else { worker.lose_answer() }
            }
            assert!(self.forbidden(case).is_empty(), "{}", case.text);
        }
        let at_first_try = self.succeeded(&order);
        let first_tries = self.end(case, order.clone(), at_first_try.clone());
        let failed = order.iter().filter(|index| !at_first_try.contains(index));
        for (&index, grant) in failed.zip(count..) {
            let token = case.exercise.token(grant);
            self.workers[index].grant(&case.answer, &case.exercise.workers[index], token);
            self.workers[index].run_until(None);
        }
        [first_tries, self.end(case, order, at_first_try)]
    }

    /// Each statement finds or changes as many rows as the example says, and the damage is the same.
    fn replay(&mut self, case: &Case, example: &Example) {
        let script = if example.rule == Rule::FirstTries { &case.answer } else { &case.own };
        let right = self.run(case, script, &example.right_run);
        let ran: Vec<_> = example.right_order().iter().map(|name| index_of(case, name)).collect();
        let should_succeed = self.succeeded(&ran);
        self.reset(case, &case.answer.migration);
        for event in &example.events {
            let index = index_of(case, &event.worker);
            let worker = &mut self.workers[index];
            match &event.kind {
                EventKind::Started { token, .. } => {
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
        if example.rule == Rule::Never {
            assert_eq!(self.forbidden(case), cells(&example.result), "{}", case.text);
        } else {
            let result = self.rows(&case.result);
            let expected = (&cells(&example.result), &cells(&example.right));
            assert_eq!((&result, &right), expected, "{}", case.text);
            assert!(result != right || self.succeeded(&ran) != should_succeed, "{}", case.text);
        }
        // An example may end while some workers are within a transaction.
        for worker in &mut self.workers {
            worker.crash();
        }
    }
}

fn index_of(case: &Case, name: &str) -> usize {
    case.exercise.workers.iter().position(|worker| worker.name == name).expect("it's a worker")
}

fn whole_turns(case: &Case, order: &[usize]) -> Vec<RightTurn> {
    let turn = |(grant, index): (usize, &usize)| RightTurn {
        worker: case.exercise.workers[*index].name.clone(),
        token: case.exercise.token(grant),
        stops_before: None,
    };
    order.iter().enumerate().map(turn).collect()
}
