//! Schedules that show why each part of a procedure is there, and what it does with bad input.

use super::bank::{Bank, Request::Set, debit};
use crate::fresh_row;
use std::{thread::sleep, time::Duration};

const A: usize = 0;
const B: usize = 1;
const PAID: &str = "done paid";
const COMMIT: &[&str] = &["COMMIT", "EVAL 2"];

pub fn check(bank: &mut Bank) {
    assert_eq!(balances(bank, a_sets_a_value_late, ["no_comparison"]), (20, [10]));
    assert_eq!(balances(bank, a_loses_its_reply, ["no_key"]), (70, [60]));
    assert_eq!(balances(bank, b_reads_from_a_replica, ["no_balance"]), (70, [80]));

    // With reads from the primary, the fence is enough.
    let without = |variant| ["no_balance", variant];
    assert_eq!(balances(bank, a_writes_after_b, without("no_fence")), (70, [70, 90]));
    assert_eq!(balances(bank, a_writes_after_b_has_read, without("no_raise")), (70, [70, 80]));
    assert_eq!(balances(bank, b_gets_the_same_token, without("loose_raise")), (70, [70, 90]));

    a_key_keeps_its_result(bank);
    a_stale_read_records_no_refusal(bank);
    mistakes_are_errors(bank);
    a_failing_lock_loses_no_result(bank);
    if bank.sql.is_some() {
        a_backup_can_be_restored_twice(bank);
    }
    if bank.has_network() {
        rejections_after_a_lost_reply_end_as_unknown(bank);
    }
    if matches!(bank.system, "postgresql" | "mariadb") {
        a_timeout_frees_the_row_of_a_stopped_process(bank);
    }
}

/// What a schedule leaves of 100: with the files that we show, and with each variant.
fn balances<const N: usize>(
    bank: &mut Bank,
    schedule: fn(&mut Bank),
    variants: [&'static str; N],
) -> (i64, [i64; N]) {
    let mut balance_with = |variant| {
        bank.reset(100);
        bank.variant = variant;
        schedule(bank);
        bank.variant = "shown";
        bank.balance()
    };
    (balance_with("shown"), variants.map(balance_with))
}

/// Begins a debit, and leaves it after its read.
fn read(bank: &mut Bank, who: usize, key: &str, amount: i64) {
    bank.begin(who, &debit(key, amount));
    bank.run_to(who, &["SELECT balance", "HGET balance"]);
    bank.step(who);
}

fn a_sets_a_value_late(bank: &mut Bank) {
    bank.begin(A, &Set(10));
    bank.step(A);
    assert_eq!(bank.run(B, &Set(20)), "done");
    bank.finish(A);
}

fn a_writes_after_b(bank: &mut Bank) {
    read(bank, A, "a", 10);
    assert_eq!(bank.run(B, &debit("b", 20)), PAID);
    assert_eq!(bank.finish(A), PAID);
}

fn a_writes_after_b_has_read(bank: &mut Bank) {
    read(bank, A, "a", 10);
    read(bank, B, "b", 20);
    bank.run_to(A, &["tried"]);
    assert_eq!(bank.finish(B), PAID);
    assert_eq!(bank.finish(A), PAID);
}

fn b_gets_the_same_token(bank: &mut Bank) {
    read(bank, A, "a", 10);
    bank.move_counter(-1);
    assert_eq!(bank.run(B, &debit("b", 20)), PAID);
    assert_eq!(bank.finish(A), PAID);
}

/// While B reads, the row is as a replica that's behind would have it.
fn b_reads_from_a_replica(bank: &mut Bank) {
    assert_eq!(bank.run(A, &debit("a", 10)), PAID);

    bank.set_balance(100);
    read(bank, B, "b", 20);
    bank.set_balance(90);
    assert_eq!(bank.finish(B), PAID);
}

fn a_loses_its_reply(bank: &mut Bank) {
    bank.begin(A, &debit("a", 10));
    bank.run_to(A, COMMIT);
    if bank.has_network() {
        bank.cut_off(A).expect("the write was sent").deliver();
    } else {
        bank.step(A);
        bank.kill(A);
        bank.begin(A, &debit("a", 10));
    }
    assert_eq!(bank.run(B, &debit("b", 20)), PAID);
    assert_eq!(bank.finish(A), PAID);
}

fn a_key_keeps_its_result(bank: &mut Bank) {
    bank.reset(30);
    for key in ["a", "A", "a ", "a"] {
        assert_eq!(bank.run(A, &debit(key, 10)), PAID);
    }
    assert_eq!(bank.balance(), 0);

    assert_eq!(bank.run(A, &debit("b", 10)), "done insufficient");
    assert_eq!(bank.run(A, &Set(100)), "done");
    assert_eq!(bank.run(A, &debit("b", 10)), "done insufficient");
    assert_eq!(bank.balance(), 100);
}

fn a_stale_read_records_no_refusal(bank: &mut Bank) {
    bank.reset(0);
    read(bank, A, "a", 10);
    bank.set_balance(100);
    assert_eq!(bank.finish(A), PAID);
    assert_eq!(bank.balance(), 90);
}

#[track_caller]
fn assert_error(outcome: &str, text: &str) {
    assert!(outcome.starts_with("error") && outcome.contains(text), "{outcome}");
}

fn mistakes_are_errors(bank: &mut Bank) {
    let is_sql = bank.system != "redis";
    bank.reset(100);
    assert_eq!(bank.run(A, &debit("a", 10)), PAID);
    assert_error(&bank.run(A, &debit("a", 20)), "another request's key");
    assert_error(&bank.run(A, &debit(&"a".repeat(200), 10)), "200 bytes");
    assert_error(&bank.run(A, &debit("b", -10)), "positive");

    bank.variant = "typo";
    for request in [debit("b", 10), Set(10)] {
        assert_error(&bank.run(A, &request), if is_sql { "balanse" } else { "command" });
    }
    bank.variant = "shown";
    assert_eq!(bank.balance(), 90);

    bank.account = fresh_row();
    assert_error(&bank.run(A, &debit("b", 10)), "no account");
    if is_sql {
        assert_error(&bank.run(A, &Set(10)), "no account");
        bank.open_account(100);
        assert_error(&bank.run(A, &debit("a", 10)), "another request's key");
    }
}

fn a_failing_lock_loses_no_result(bank: &mut Bank) {
    bank.reset(100);
    bank.begin(A, &debit("a", 10));
    for point in ["acquire", "release"] {
        bank.run_to(A, &[point]);
        bank.tell(A, "fail");
        bank.listen(A);
    }
    assert_eq!(bank.finish(A), PAID);
    assert_eq!(bank.balance(), 90);
}

fn rejections_after_a_lost_reply_end_as_unknown(bank: &mut Bank) {
    bank.reset(100);
    bank.begin(A, &debit("a", 10));
    bank.run_to(A, COMMIT);
    bank.cut_off(A).expect("the write was sent").deliver();
    bank.move_counter(-9);
    assert_eq!(bank.finish(A), "unknown");

    bank.move_counter(9);
    assert_eq!(bank.run(B, &debit("a", 10)), PAID);
    assert_eq!(bank.balance(), 90);
}

fn a_backup_can_be_restored_twice(bank: &mut Bank) {
    bank.reset(100);
    bank.restore();
    read(bank, A, "a", 10);

    // The advice reads the clock in whole seconds.
    sleep(Duration::from_secs(1));
    bank.restore();
    assert_eq!(bank.run(B, &debit("b", 20)), PAID);
    assert_eq!(bank.finish(A), PAID);
    assert_eq!(bank.balance(), 70);
}

fn a_timeout_frees_the_row_of_a_stopped_process(bank: &mut Bank) {
    bank.reset(100);
    bank.variant = "short_timeout";
    bank.begin(A, &debit("a", 10));
    bank.variant = "shown";
    bank.run_to(A, &["UPDATE account SET balance"]);
    assert_eq!(bank.run(B, &debit("b", 20)), PAID);

    bank.step(A);
    assert_eq!(bank.processes[A].at, "tried unknown");
    assert_eq!(bank.finish(A), PAID);
    assert_eq!(bank.balance(), 70);
}

/// A retry can't mend a violated constraint, although MariaDB's Java driver calls that error transient.
/// SQLite and Redis can't add a constraint.
pub fn a_violated_constraint_is_an_error(bank: &mut Bank) {
    if !["postgresql", "mariadb"].contains(&bank.system) {
        return;
    }
    bank.reset(100);
    let id = bank.account.0;
    let sql = bank.sql.as_mut().expect("it's an SQL store");
    let check = format!("CHECK (id <> {id} OR balance <> 77)");
    assert_eq!(sql.ask(&format!("ALTER TABLE account ADD CONSTRAINT not_77 {check};")), "");

    for request in [debit("a", 23), Set(77)] {
        assert_error(&bank.run(A, &request), "not_77");
    }
    assert_eq!(bank.balance(), 100);
}

/// This changes the table, so it has to come last. SQLite and Redis have no decimals.
pub fn a_decimal_balance_keeps_its_cents(bank: &mut Bank) {
    let change = match bank.system {
        "postgresql" => "ALTER COLUMN balance TYPE",
        "mariadb" => "MODIFY balance",
        _ => return,
    };
    let ask = |bank: &mut Bank, sql: &str| bank.sql.as_mut().expect("it's an SQL store").ask(sql);
    bank.reset(100);
    let id = bank.account.0;
    assert_eq!(ask(bank, &format!("ALTER TABLE account {change} DECIMAL(12, 2);")), "");
    assert_eq!(ask(bank, "UPDATE account SET balance = 100.75;"), "");

    assert_eq!(bank.run(A, &debit("a", 10)), PAID);
    assert_eq!(ask(bank, &format!("SELECT balance FROM account WHERE id = {id};")), "90.75");
}
