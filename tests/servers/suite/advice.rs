//! Plays the lessons' warnings on servers: first the tempting way, which goes wrong, and then the one that we recommend.
//!
//! No test depends on timing. Where a statement has to be held up, it waits for another transaction.

use crate::{MARIADB, MYSQL, POSTGRESQL, pages, sql::request};
use fencelab::{
    ids::{KeyId, RowId, Value},
    store::{Policy, WriteRequest},
    token::Token,
};
use fencelab_test_servers::{
    server::{Restart, Server},
    system::{Lock, Store, etcd, mariadb, mysql, postgresql, sql::Client},
};

const KETTLE: RowId = RowId(7);
const TOASTER: RowId = RowId(8);

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Database {
    Postgresql,
    Mysql,
    Mariadb,
}

impl Database {
    fn client(self) -> Client {
        let (dialect, server) = match self {
            Self::Postgresql => (&postgresql::SQL, &POSTGRESQL),
            Self::Mysql => (&mysql::SQL, &MYSQL),
            Self::Mariadb => (&mariadb::SQL, &MARIADB),
        };
        Client::connect(dialect, &server.port())
    }

    /// One more connection to a schema that [`Self::clients`] has created.
    pub fn connect(self, schema: &str) -> Client {
        let enter = if self == Self::Postgresql { "SET search_path =" } else { "USE" };
        let mut client = self.client();
        execute(&mut client, &format!("{enter} advice_{schema};"));
        client
    }

    /// Connections to a new schema, which has the recipes' tables and a row for each product.
    pub fn clients<const N: usize>(self, schema: &str) -> [Client; N] {
        execute(&mut self.client(), &format!("CREATE SCHEMA advice_{schema};"));
        let mut clients = [(); N].map(|()| self.connect(schema));

        assert_eq!(clients[0].run("schema", &[]), "");
        clients[0].create(KETTLE);
        clients[0].create(TOASTER);
        clients
    }

    /// Creates a table with these columns and a generated `id`.
    pub fn numbered_table(self, name: &str, columns: &str, first_id: u32) -> String {
        match self {
            Self::Postgresql => format!(
                "CREATE TABLE {name} (id bigserial PRIMARY KEY, {columns});
                ALTER SEQUENCE {name}_id_seq RESTART {first_id};"
            ),
            Self::Mysql | Self::Mariadb => format!(
                "CREATE TABLE {name} (id bigint AUTO_INCREMENT PRIMARY KEY, {columns})
                AUTO_INCREMENT = {first_id};"
            ),
        }
    }
}

/// Runs statements that have to succeed without an answer.
#[track_caller]
pub fn execute(client: &mut Client, statements: &str) {
    assert_eq!(client.ask(statements), "", "{statements}");
}

/// Takes a lock, and lets its lease expire.
fn grant(service: &mut impl Lock, lock: &str) -> Token {
    service.acquire_briefly(lock).expect("the lock is free")
}

/// Makes the lock free, with `token` as the last one that it has handed out.
fn set_counter(client: &mut Client, lock: &str, token: u64) {
    execute(client, &format!("DELETE FROM lease WHERE name = '{lock}';"));
    execute(client, &format!("INSERT INTO lease VALUES ('{lock}', {token}, '2000-01-01');"));
}

fn priced(row: RowId, token: Token, price: i64) -> WriteRequest {
    WriteRequest { value: Value::Number(price), ..request(row, token) }
}

fn write(client: &mut Client, row: RowId, token: Token, price: i64) -> String {
    client.write(Policy::Greater, &priced(row, token, price))
}

/// Lesson 5: the data is restored, and each product's lock has a counter of its own.
fn each_lock_raises_its_own_rows(database: Database) {
    let [client] = &mut database.clients("each_lock");
    set_counter(client, "kettle", 5000);
    set_counter(client, "toaster", 5);
    let kettle_token = grant(client, "kettle");
    let toaster_token = grant(client, "toaster");
    let next_toaster_token = grant(client, "toaster");

    restore_and_raise(client, toaster_token, toaster_token);
    assert_eq!(write(client, KETTLE, Token(4999), 90), "accepted", "a stale token gets in");

    restore_and_raise(client, kettle_token, kettle_token);
    assert_eq!(write(client, TOASTER, next_toaster_token, 95), "stale", "a holder is shut out");

    restore_and_raise(client, kettle_token, toaster_token);
    assert_eq!(write(client, KETTLE, Token(5000), 90), "stale");
    assert_eq!(write(client, TOASTER, Token(5), 90), "stale");
    let next_kettle_token = grant(client, "kettle");
    assert_eq!(write(client, KETTLE, next_kettle_token, 95), "accepted");
    assert_eq!(write(client, TOASTER, next_toaster_token, 95), "accepted");

    // The recipe may give all rows one watermark, because it first gives all counters that number.
    assert_eq!(client.run("restore", &[("skip", "1000".to_owned())]), "");
    for (lock, row) in [("kettle", KETTLE), ("toaster", TOASTER)] {
        assert_eq!(write(client, row, Token(5999), 90), "stale");
        let token = grant(client, lock);
        assert_eq!(write(client, row, token, 99), "accepted");
    }
}

fn restore_and_raise(client: &mut Client, kettle_token: Token, toaster_token: Token) {
    execute(client, "UPDATE account SET fence = CASE id WHEN 7 THEN 4990 ELSE 3 END;");
    client.raise(KETTLE, kettle_token);
    client.raise(TOASTER, toaster_token);
}

/// Lesson 5: B is paused before its write, and the counter goes back to 40.
fn a_paused_holder_wins_unless_numbers_are_skipped(database: Database) {
    let [client] = &mut database.clients("paused_holder");
    set_counter(client, "kettle", 41);
    let paused_token = grant(client, "kettle");

    set_counter(client, "kettle", 40);
    let new_token = grant(client, "kettle");
    assert_eq!(write(client, KETTLE, new_token, 99), "accepted");
    assert_eq!(write(client, KETTLE, paused_token, 95), "accepted", "B overwrites C");

    execute(client, "UPDATE account SET fence = 0;");
    set_counter(client, "kettle", 40);
    execute(client, &pages::block("05-scope", "sql", "UPDATE lease"));
    let new_token = grant(client, "kettle");
    assert_eq!(write(client, KETTLE, new_token, 99), "accepted");
    assert_eq!(write(client, KETTLE, paused_token, 95), "stale");
}

/// Lessons 3, 5 and 7: the lock belongs to whoever has inserted a row with its name.
fn an_insert_grants_42_before_41(database: Database) {
    let [a, b, obstacle] = &mut database.clients("insert");
    let columns = "client char(1) UNIQUE, name varchar(9) UNIQUE";
    execute(a, &database.numbered_table("held", columns, 40));
    let acquire = |client: &str| {
        format!(
            "INSERT INTO held (client, name) VALUES ('{client}', 'kettle'); SELECT id FROM held;"
        )
    };

    // This stands in for a busy server: A waits at the first index, after it has drawn its ID.
    execute(obstacle, "BEGIN; INSERT INTO held (client) VALUES ('A');");
    assert_eq!(a.start(&acquire("A"), obstacle), None);

    assert_eq!(b.ask(&acquire("B")), "42");
    execute(b, "DELETE FROM held WHERE id = 42;");
    execute(obstacle, "ROLLBACK;");
    assert_eq!(a.answer(), "41");
}

/// A begins to take the lock first, but B wins its row. Returns their tokens in the order of the grants.
/// `acquire` has to print the token, and to leave the lock free.
fn overtake(a: &mut Client, b: &mut Client, acquire: &str) -> [String; 2] {
    set_counter(b, "kettle", 40);
    assert_eq!(b.ask("BEGIN; SELECT token FROM lease WHERE name = 'kettle' FOR UPDATE;"), "40");

    let acquire_and_commit = format!("{acquire}\nCOMMIT;");
    execute(a, "BEGIN;");
    assert_eq!(a.start(&acquire_and_commit, b), None);

    let answers = [b.ask(&acquire_and_commit), a.answer()];
    answers.map(|answer| answer.lines().last().unwrap_or_default().to_owned())
}

#[test]
fn postgresql_upsert_grants_42_before_41() {
    let [a, b] = &mut Database::Postgresql.clients("upsert");
    execute(a, "CREATE SEQUENCE tokens START 41 CACHE 1;");
    let upsert = "INSERT INTO lease VALUES ('kettle', nextval('tokens'), clock_timestamp())
        ON CONFLICT (name) DO UPDATE SET token = excluded.token, expires = excluded.expires
        WHERE lease.expires <= clock_timestamp() RETURNING token;";

    assert_eq!(overtake(a, b, upsert), ["42", "41"]);
}

fn numbers_that_are_drawn_under_the_row_lock_keep_the_order(database: Database) {
    let [a, b] = &mut database.clients("row_lock");

    let counted = a.script("acquire", &[("name", "kettle".to_owned()), ("ms", "0".to_owned())]);
    assert_eq!(overtake(a, b, &counted), ["41", "42"]);

    execute(a, &database.numbered_table("ticket", "name text", 41));
    let own_id = if database == Database::Postgresql { "lastval()" } else { "LAST_INSERT_ID()" };
    let generated = format!(
        "SELECT expires FROM lease WHERE name = 'kettle' FOR UPDATE;
        INSERT INTO ticket (name) VALUES ('kettle');
        SELECT {own_id};"
    );
    assert_eq!(overtake(a, b, &generated), ["41", "42"]);
}

/// Lesson 4: a write changes 0 rows, and the row has the writer's own token.
fn finding_your_token_does_not_prove_your_write(database: Database) {
    let [client] = &mut database.clients("own_token");
    let token = Token(42);
    let numbered = |operation, price| WriteRequest {
        operation: Some(operation),
        ..priced(TOASTER, token, price)
    };

    assert_eq!(write(client, KETTLE, token, 95), "accepted");
    assert_eq!(write(client, KETTLE, token, 95), "duplicate", "a retry");
    assert_eq!(write(client, KETTLE, token, 96), "duplicate", "another write looks the same");
    assert_eq!(client.read(KETTLE), (95, token));

    assert_eq!(client.write(Policy::Operation, &numbered(1, 95)), "accepted");
    assert_eq!(client.write(Policy::Operation, &numbered(2, 96)), "accepted");
    assert_eq!(client.write(Policy::Operation, &numbered(2, 96)), "old-operation", "a retry");

    // C was given 42 as well, and its first write looks like a retry of B's.
    assert_eq!(client.write(Policy::Operation, &numbered(1, 99)), "old-operation");
    assert_eq!(client.read(TOASTER), (96, token));

    // Keys tell the two apart.
    for (key, price, expected) in [(1, 95, "accepted"), (2, 99, "accepted"), (1, 95, "replayed")] {
        let keyed = WriteRequest { key: Some(KeyId(key)), ..priced(KETTLE, token, price) };
        assert_eq!(client.write(Policy::Keyed, &keyed), expected);
    }
    assert_eq!(client.read(KETTLE), (99, token));
}

/// Lesson 6: A sells the last item after B's transaction has read, and before B raises the watermark.
fn a_raise_is_committed_before_the_read(database: Database) {
    let [a, b] = &mut database.clients("snapshot");
    execute(
        a,
        "CREATE TABLE product (id int PRIMARY KEY, fence bigint, operation bigint);
        INSERT INTO product VALUES (7, 41, 0);
        CREATE TABLE sale (product int);",
    );
    let count_sales = "SELECT count(*) FROM sale;";

    assert_eq!(b.ask("BEGIN; SELECT id FROM product;"), "7");
    execute(
        a,
        "BEGIN;
        UPDATE product SET operation = 1 WHERE id = 7 AND (fence, operation) < (41, 1);
        INSERT INTO sale VALUES (7);
        COMMIT;",
    );
    execute(b, &pages::block("06-limits", "sql", "operation = 0"));
    assert_eq!(b.ask("SELECT fence FROM product;"), "42");

    // By default, only PostgreSQL takes a new snapshot for each statement.
    let visible_sales = if database == Database::Postgresql { "1" } else { "0" };
    assert_eq!(b.ask(count_sales), visible_sales);

    execute(b, "COMMIT; BEGIN;");
    assert_eq!(b.ask(count_sales), "1");
}

/// The question about poolers: B waits for the lock while A writes.
#[test]
fn postgresql_advisory_lock_needs_read_committed() {
    let [a, b] = &mut Database::Postgresql.clients("advisory");
    let block = &pages::blocks("questions/08-pooler/en.md", "sql")[0];
    let (shown, _) = block.split_once("-- do the work").expect("it leaves room for the work");
    execute(b, "SET default_transaction_isolation = 'repeatable read';");

    let by_default = shown.replace(" ISOLATION LEVEL READ COMMITTED", "");
    for (lock, seen) in [(by_default.as_str(), "100"), (shown, "110")] {
        execute(a, "UPDATE account SET balance = 100;");
        a.ask(shown);
        assert_eq!(b.start(lock, a), None);
        execute(a, "UPDATE account SET balance = 110; COMMIT;");
        b.answer();
        assert_eq!(b.ask("SELECT balance FROM account WHERE id = 7; COMMIT;"), seen);
    }
}

/// The question about a job table: A's attempt 1 has timed out, and B is running attempt 2.
fn only_the_current_attempt_ends_a_job(database: Database) {
    let [client] = &mut database.clients("job_table");
    execute(client, "CREATE TABLE job (id int, state text, attempt int);");
    let block = &pages::blocks("questions/21-job-table/en.md", "sql")[2];
    let shown = block.split_inclusive(';').nth(1).expect("the UPDATE follows BEGIN");
    let finish = |client: &mut Client, statement: &str, attempt: &str| {
        let statement = statement.replace(":id", "7").replace(":attempt", attempt);
        client.ask(&format!("{statement}\n{}", client.sql.row_count))
    };

    execute(client, "INSERT INTO job VALUES (7, 'running', 2);");
    let by_state = shown.replace("AND attempt = :attempt", "");
    assert_eq!(finish(client, &by_state, "1"), "1", "A ends B's job");

    execute(client, "UPDATE job SET state = 'running';");
    assert_eq!(finish(client, shown, "1"), "0");
    assert_eq!(finish(client, shown, "2"), "1");
    assert_eq!(finish(client, shown, "2"), "0", "a retry after a lost reply");
}

/// Lesson 3. The server is this test's own, since every request moves its numbers.
#[test]
fn etcd_token_is_the_creation_revision_and_not_the_log_index() {
    let server = Server::start(&etcd::SETUP);
    let mut client = etcd::Client::connect(&server.port());
    grant(&mut client, "kettle");
    let earlier_index = log_index(&client);

    let token = client.acquire("kettle", 60_000).expect("the lock is free");
    assert!(earlier_index > token.0, "an earlier log index would outrank the holder");

    assert_eq!(client.ask(&["put", "lock/kettle", "changed", "--ignore-lease"]), "OK");
    let revisions = client.numbers("lock/kettle", ["CreateRevision", "ModRevision"]);
    assert_eq!(revisions, Some([token.0, token.0 + 1]));
}

fn log_index(client: &etcd::Client) -> u64 {
    let status = client.ask(&["endpoint", "status", "-w", "fields"]);
    let index = status.lines().find_map(|line| line.strip_prefix("\"RaftIndex\" : "));
    index.expect(&status).parse().expect(&status)
}

/// The incident of the restored lock, with a real copy of etcd's data.
#[test]
fn etcd_restore_lets_a_paused_holder_win_in_postgresql() {
    let [store] = &mut Database::Postgresql.clients("restored_revisions");
    let mut server = Server::start(&etcd::SETUP);
    let service = &mut etcd::Client::connect(&server.port());
    server.restart(Restart::SavingData);
    grant(service, "shop");
    let paused_token = grant(service, "shop");

    server.restart(Restart::RestoringData);
    let new_token = grant(service, "shop");
    assert_eq!(write(store, KETTLE, new_token, 99), "accepted");
    assert_eq!(write(store, KETTLE, paused_token, 95), "accepted", "B overwrites C");

    // etcd 3.4 has no `--bump-revision`, so changes to another key use up the numbers.
    for _ in 0..paused_token.0 {
        assert_eq!(service.ask(&["put", "skipped", "1"]), "OK");
    }
    let new_token = grant(service, "shop");
    assert_eq!(write(store, TOASTER, new_token, 99), "accepted");
    assert_eq!(write(store, TOASTER, paused_token, 95), "stale");
}

/// Makes a test of each function for each database, named so that `--skip mysql` finds it.
macro_rules! test_on_each_database {
    ($($case:ident),* $(,)?) => {$(
        mod $case {
            use super::Database;

            #[test]
            fn postgresql() {
                super::$case(Database::Postgresql);
            }

            #[test]
            fn mysql() {
                super::$case(Database::Mysql);
            }

            #[test]
            fn mariadb() {
                super::$case(Database::Mariadb);
            }
        }
    )*};
}
pub(crate) use test_on_each_database;

test_on_each_database!(
    each_lock_raises_its_own_rows,
    a_paused_holder_wins_unless_numbers_are_skipped,
    an_insert_grants_42_before_41,
    numbers_that_are_drawn_under_the_row_lock_keep_the_order,
    finding_your_token_does_not_prove_your_write,
    a_raise_is_committed_before_the_read,
    only_the_current_attempt_ends_a_job,
);
