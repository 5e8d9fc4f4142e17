//! Follows the advice on reading, writing and trying again from start to end, next to the shortcuts that lose money.

use crate::{MARIADB, MYSQL, POSTGRESQL, REDIS, SQLITE, fresh_row, pages, sql::request};
use fencelab::{
    ids::{KeyId, RowId, Value},
    store::{Policy, WriteRequest},
    token::Token,
};
use fencelab_test_servers::system::{self, Lock, Store, recipe_text, sql::Client};

const STRICT_RAISE: &str =
    "UPDATE account SET fence = :token, operation = 0 WHERE id = :id AND fence < :token";

/// A server that has both the lock and the data.
trait Bank: Lock + Store {
    /// Raises the fence as the advice says, and returns whether this try may go on.
    fn admits(&mut self, row: RowId, token: Token) -> bool;
}

impl Bank for Client {
    fn admits(&mut self, row: RowId, token: Token) -> bool {
        let raise =
            STRICT_RAISE.replace(":token", &token.to_string()).replace(":id", &row.0.to_string());
        self.ask(&format!("{raise};\n{}", self.sql.row_count)) == "1"
    }
}

impl Bank for system::redis::Client {
    fn admits(&mut self, row: RowId, token: Token) -> bool {
        self.raise(row, token) == "accepted"
    }
}

struct Account<'b> {
    bank: &'b mut dyn Bank,
    row: RowId,
}

impl<'b> Account<'b> {
    fn with_100(bank: &'b mut dyn Bank) -> Self {
        let row = fresh_row();
        bank.create(row);
        bank.write(
            Policy::Any,
            &WriteRequest { value: Value::Number(100), ..request(row, Token(0)) },
        );
        Self { bank, row }
    }

    fn grant(&mut self) -> Token {
        self.bank.acquire_briefly(&format!("retries-{}", self.row.0)).expect("the lock is free")
    }

    fn balance(&mut self) -> i64 {
        self.bank.read(self.row).0
    }

    /// Takes the lock, raises the fence and reads. Returns the write that adds this amount.
    fn prepare(&mut self, key: KeyId, amount: i64) -> WriteRequest {
        let token = self.grant();
        assert!(self.bank.admits(self.row, token));
        let value = Value::Number(self.balance() + amount);
        WriteRequest { value, key: Some(key), ..request(self.row, token) }
    }

    /// One whole try. Only [`Policy::Keyed`] sends the key.
    fn add(&mut self, policy: Policy, key: KeyId, amount: i64) -> String {
        let write = self.prepare(key, amount);
        self.bank.write(policy, &write)
    }
}

/// A key that no other test uses.
fn fresh_key() -> KeyId {
    KeyId(u32::MAX - fresh_row().0)
}

fn a_new_token_needs_a_new_read(bank: &mut dyn Bank) {
    let mut account = Account::with_100(bank);
    let deposits = [10, 20].map(|amount| account.prepare(fresh_key(), amount));
    for mut deposit in deposits {
        deposit.token = Some(account.grant());
        assert_eq!(account.bank.write(Policy::Greater, &deposit), "accepted");
    }
    assert_eq!(account.balance(), 120, "taking the lock again just to write loses the 10");

    for policy in [Policy::Operation, Policy::Keyed] {
        let mut account = Account::with_100(bank);
        let key = fresh_key();
        let first = account.prepare(key, 10);
        let second = account.prepare(fresh_key(), 20);
        assert_eq!(account.bank.write(policy, &first), "stale");
        assert_eq!(account.bank.write(policy, &second), "accepted");
        assert_eq!(account.add(policy, key, 10), "accepted");
        assert_eq!(account.balance(), 130);
    }
}

fn starting_again_needs_a_key(bank: &mut dyn Bank) {
    for (policy, resent, redone, balance) in [
        (Policy::Operation, "stale", "accepted", 100 - 10 + 50 - 10),
        (Policy::Keyed, "replayed", "replayed", 100 - 10 + 50),
    ] {
        let mut account = Account::with_100(bank);
        let key = fresh_key();
        let debit = account.prepare(key, -10);
        // The client never sees this reply.
        account.bank.write(policy, &debit);
        assert_eq!(account.add(policy, fresh_key(), 50), "accepted");

        assert_eq!(account.bank.write(policy, &debit), resent);
        assert_eq!(account.add(policy, key, -10), redone);
        assert_eq!(account.balance(), balance);
    }
}

fn a_delayed_try_counts_once(bank: &mut dyn Bank) {
    let mut account = Account::with_100(bank);
    let key = fresh_key();
    let delayed = account.prepare(key, -10);
    let retry = account.prepare(key, -10);

    assert_eq!(account.bank.write(Policy::Keyed, &delayed), "stale");
    assert_eq!(account.bank.write(Policy::Keyed, &retry), "accepted");
    assert_eq!(account.bank.write(Policy::Keyed, &delayed), "replayed");
    assert_eq!(account.balance(), 90);
}

fn each_request_counts_once(bank: &mut dyn Bank) {
    a_new_token_needs_a_new_read(bank);
    starting_again_needs_a_key(bank);
    a_delayed_try_counts_once(bank);
}

fn check_database(mut client: Client) {
    each_request_counts_once(&mut client);

    let row = Account::with_100(&mut client).row;
    assert!(client.admits(row, Token(42)));
    assert!(!client.admits(row, Token(42)), "a second holder of one token stops");
}

#[test]
fn the_pages_show_the_raise_that_runs_here() {
    assert_eq!(pages::text("systems.toml").matches(STRICT_RAISE).count(), 2, "in both languages");
    assert!(recipe_text("README.md").contains(STRICT_RAISE));
}

#[test]
fn postgresql() {
    check_database(Client::connect(&system::postgresql::SQL, &POSTGRESQL.port()));
}

#[test]
fn mysql() {
    check_database(Client::connect(&system::mysql::SQL, &MYSQL.port()));
}

#[test]
fn mariadb() {
    check_database(Client::connect(&system::mariadb::SQL, &MARIADB.port()));
}

#[test]
fn sqlite() {
    check_database(Client::connect(&system::sqlite::SQL, &SQLITE.port()));
}

#[test]
fn redis() {
    each_request_counts_once(&mut system::redis::Client::connect(&REDIS.port()));
}
