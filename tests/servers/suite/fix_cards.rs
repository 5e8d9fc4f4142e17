//! Follows the advice of the claims' fixes on servers, through crashes, lost replies and retries.
//!
//! The statements come from the fix's listing, or from the section that it links to. `scripts/fixes.rs` tries their orders.

use crate::{
    advice::{Database, execute, test_on_each_database},
    pages,
};
use fencelab_test_servers::system::sql::{Client, literal};

/// A question whose fix links to a block of SQL, the folder of that block's page, and a text that finds it there.
const LINKED_BLOCKS: [(&str, &str, &str); 8] = [
    ("sentinel-index", "questions/12-version", "UPDATE live"),
    ("settlement", "questions/09-cron", "INTO settled"),
    ("again-after-zero", "questions/16-payment", "INTO paid"),
    ("points-per-order", "questions/18-queue", "INTO earned"),
    ("locked-seat", "questions/04-oversell", "UPDATE seat"),
    ("colleague-renewal", "questions/05-lost-lock", "'refunded'"),
    ("etcd-and-tokens", "questions/05-lost-lock", "UPDATE product"),
    ("id-after-failover", "05-scope", "INTO token_ids"),
];

const VERBS: [&str; 6] = ["CREATE ", "BEGIN;", "SELECT ", "INSERT ", "UPDATE ", "COMMIT;"];

/// Whether a test below runs this block of a page.
pub fn runs(file: &str, block: &str) -> bool {
    LINKED_BLOCKS.iter().any(|(_, folder, text)| file.starts_with(folder) && block.contains(text))
}

/// The statements that begin a line of this code, each on one line.
fn statements(code: &str) -> Vec<String> {
    let mut found = Vec::new();
    let mut words = Vec::new();
    for line in code.lines().map(str::trim) {
        if !words.is_empty() || VERBS.iter().any(|verb| line.starts_with(verb)) {
            words.extend(line.split_whitespace());
            if line.ends_with(';') {
                found.push(words.join(" "));
                words.clear();
            }
        }
    }
    found
}

/// The statements of a fix's listing.
fn listed(question: &str) -> Vec<String> {
    let [zh, en] = ["zh", "en"].map(|lang| statements(&pages::listings(question, lang).fixed));
    assert_eq!(zh, en);
    assert!(!en.is_empty(), "{question} has no SQL");
    en
}

/// Creates the tables of the block that a fix links to, and returns the block's other statements.
fn linked(question: &str, client: &mut Client) -> Vec<String> {
    let (_, folder, text) = LINKED_BLOCKS.iter().find(|(id, ..)| *id == question).expect(question);
    let [zh, en] = ["zh", "en"].map(|lang| {
        let blocks = pages::blocks(&format!("{folder}/{lang}.md"), "sql");
        let block = blocks.iter().find(|block| block.contains(text)).expect(text);
        let (setup, steps) = block.split_once("\n\n").unwrap_or(("", block));
        [statements(setup), statements(steps)]
    });
    assert_eq!(zh, en);

    let [setup, steps] = en;
    for statement in listed(question) {
        assert!(steps.contains(&statement), "{folder} lacks {statement}");
    }
    execute(client, &setup.join("\n"));
    steps
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Outcome {
    Done,
    NoRows,
    Duplicate,
}

use Outcome::{Done, Duplicate, NoRows};

/// One try, as the comments describe it: at 0 rows or a duplicate key, the client rolls back and stops.
fn attempt(client: &mut Client, steps: &[String], values: &[(&str, &str)]) -> Outcome {
    for step in steps {
        let mut statement = step.clone();
        for (name, value) in values {
            statement = statement.replace(&format!(":{name}"), &literal(value));
        }
        if !step.starts_with("INSERT") && !step.starts_with("UPDATE") {
            let answer = client.ask(&statement);
            assert!(!answer.contains("ERROR"), "{statement}: {answer}");
            continue;
        }

        let answer = client.ask(&format!("{statement}\n{}", client.sql.row_count));
        let outcome = match answer.as_str() {
            "1" => continue,
            "0" => NoRows,
            error => {
                assert!(error.to_lowercase().contains("duplicate"), "{statement}: {error}");
                Duplicate
            }
        };
        client.ask("ROLLBACK;");
        return outcome;
    }
    Done
}

/// The client runs these steps, and then its connection ends.
fn crash_after(mut client: Client, steps: &[String], values: &[(&str, &str)]) {
    assert_eq!(attempt(&mut client, steps, values), Done);
}

fn balance(client: &mut Client) -> String {
    client.ask("SELECT balance FROM account WHERE id = 7;")
}

/// The limit of `sentinel-index`: `live` has another name, and a version above the build's.
fn may_delete(client: &mut Client, name: &str, version: u32) -> bool {
    let rule = format!("name <> '{name}' AND version > {version}");
    client.ask(&format!("SELECT count(*) FROM live WHERE id = 1 AND {rule};")) == "1"
}

fn a_build_is_deleted_only_once_it_can_never_be_live(database: Database) {
    let [client] = &mut database.clients("builds");
    let steps = linked("sentinel-index", client);
    let switch = |client: &mut Client, name, version| {
        attempt(client, &steps, &[("name", name), ("v", version)])
    };

    crash_after(database.connect("builds"), &steps, &[("name", "a"), ("v", "0")]);
    assert_eq!(switch(client, "a", "0"), NoRows, "a resend");
    assert_eq!(client.ask("SELECT name FROM live;"), "a", "deleting it now would end all searches");
    assert!(!may_delete(client, "a", 0));

    assert!(!may_delete(client, "b", 1), "B has crashed, and its UPDATE is still on its way");
    assert_eq!(switch(client, "b", "1"), Done);
    assert_eq!(switch(client, "c", "1"), NoRows);

    assert!(!may_delete(client, "b", 1));
    for (name, version) in [("a", "0"), ("c", "1")] {
        assert!(may_delete(client, name, version.parse().expect(version)));
        assert_eq!(switch(client, name, version), NoRows, "a deleted build stays out");
    }
    assert_eq!(switch(client, "d", "2"), Done, "C starts over");
}

fn each_day_is_settled_once_in_any_order(database: Database) {
    let [client] = &mut database.clients("settlement");
    let steps = linked("settlement", client);

    // The days run backward, so each has been overtaken by a later one.
    for done in 0..=steps.len() {
        let day = format!("2027-01-{}", 31 - done);
        let values = [("id", "7"), ("day", day.as_str()), ("sum", "30")];
        crash_after(database.connect("settlement"), &steps[..done], &values);

        let expected = if done == steps.len() { Duplicate } else { Done };
        assert_eq!(attempt(client, &steps, &values), expected, "after {done} steps");
        assert_eq!(attempt(client, &steps, &values), Duplicate);
        assert_eq!(balance(client), (30 * (done + 1)).to_string());
    }

    let missing = [("id", "9"), ("day", "2027-01-31"), ("sum", "30")];
    assert_eq!(attempt(client, &steps, &missing), NoRows);
    assert_eq!(client.ask("SELECT count(*) FROM settled WHERE account = 9;"), "0");
}

fn an_order_is_charged_once_whatever_its_tokens(database: Database) {
    let [client] = &mut database.clients("charge");
    let steps = linked("again-after-zero", client);

    for done in 0..=steps.len() {
        execute(client, "DELETE FROM paid; UPDATE account SET balance = 100, fence = 40;");
        let with_token = |token| [("order_id", "7"), ("token", token)];
        assert_eq!(attempt(client, &steps, &with_token("39")), NoRows);
        assert_eq!(balance(client), "100", "a rejected try is no payment");

        crash_after(database.connect("charge"), &steps[..done], &with_token("41"));
        let expected = if done == steps.len() { Duplicate } else { Done };
        assert_eq!(attempt(client, &steps, &with_token("42")), expected, "after {done} steps");
        for token in ["41", "42", "43"] {
            assert_eq!(attempt(client, &steps, &with_token(token)), Duplicate);
        }
        assert_eq!(balance(client), "70");
    }
}

fn a_repeated_message_is_a_duplicate_and_earns_nothing(database: Database) {
    let [client] = &mut database.clients("points");
    execute(client, "CREATE TABLE customer (id int PRIMARY KEY, points int);");
    execute(client, "INSERT INTO customer VALUES (1, 0);");
    let steps = linked("points-per-order", client);

    for done in 0..=steps.len() {
        let order = done.to_string();
        let values = [("order_id", order.as_str()), ("customer", "1")];
        crash_after(database.connect("points"), &steps[..done], &values);

        let expected = if done == steps.len() { Duplicate } else { Done };
        assert_eq!(attempt(client, &steps, &values), expected, "after {done} steps");
        assert_eq!(attempt(client, &steps, &values), Duplicate);
        assert_eq!(client.ask("SELECT points FROM customer;"), (10 * (done + 1)).to_string());
    }
}

fn a_seat_has_one_ticket_after_a_crash(database: Database) {
    let [client] = &mut database.clients("seat");
    execute(client, "CREATE TABLE seat (id int PRIMARY KEY, buyer text);");
    execute(client, "INSERT INTO seat VALUES (7, NULL);");
    let steps = linked("locked-seat", client);

    for done in 0..=steps.len() {
        execute(client, "DELETE FROM ticket; UPDATE seat SET buyer = NULL;");
        crash_after(database.connect("seat"), &steps[..done], &[("me", "Ann")]);

        let (outcome, buyer) = if done == steps.len() { (NoRows, "Ann") } else { (Done, "Bob") };
        assert_eq!(attempt(client, &steps, &[("me", "Bob")]), outcome, "after {done} steps");
        assert_eq!(
            attempt(client, &steps, &[("me", "Ann")]),
            NoRows,
            "her own sale looks the same"
        );
        assert_eq!(client.ask("SELECT buyer FROM ticket;"), buyer);
        assert_eq!(client.ask("SELECT buyer FROM seat;"), buyer);
    }
}

fn a_refund_survives_a_retry_under_a_new_lock(database: Database) {
    let [client] = &mut database.clients("refund");
    execute(client, "CREATE TABLE orders (id int, state text NOT NULL, fence bigint NOT NULL);");
    execute(client, "INSERT INTO orders VALUES (7, 'open', 0);");
    let steps = linked("colleague-renewal", client);
    let paid = |token| [("state", "paid"), ("token", token)];

    assert_eq!(attempt(client, &steps, &[("state", "refunded"), ("token", "42")]), Done);
    assert_eq!(attempt(client, &steps, &paid("41")), NoRows);
    assert_eq!(attempt(client, &steps, &paid("43")), NoRows);
    assert_eq!(client.ask("SELECT state FROM orders;"), "refunded");

    let token_alone = [steps[0].replace(" AND state <> 'refunded'", "")];
    assert_eq!(attempt(client, &token_alone, &paid("43")), Done, "the refund is gone");
}

fn create_product(client: &mut Client) {
    execute(client, "CREATE TABLE product (id int, price int, fence bigint, op bigint);");
    execute(client, "INSERT INTO product VALUES (7, 100, 0, 0);");
}

fn a_raise_shuts_out_the_old_holder_even_if_the_new_one_crashes(database: Database) {
    let [client] = &mut database.clients("raise");
    create_product(client);
    let steps = linked("etcd-and-tokens", client);
    let (raise, write) = steps.split_at(1);

    assert_eq!(attempt(client, raise, &[("token", "41")]), Done);
    crash_after(database.connect("raise"), raise, &[("token", "42")]);
    assert_eq!(attempt(client, write, &[("token", "41"), ("price", "90")]), NoRows);
    assert_eq!(attempt(client, raise, &[("token", "42")]), NoRows, "a resend");
    assert_eq!(attempt(client, &steps, &[("token", "43"), ("price", "95")]), Done);
    assert_eq!(client.ask("SELECT price FROM product;"), "95");
}

/// The reason for "under a new lock, work the price out again", which most fixes have in their limit.
fn a_token_stops_a_resend_but_not_an_old_price_under_a_new_lock(database: Database) {
    let [client] = &mut database.clients("old_price");
    create_product(client);
    let steps = listed("uuid-price");
    let mut write = |token, price| attempt(client, &steps, &[("token", token), ("price", price)]);

    assert_eq!([write("41", "90"), write("41", "90")], [Done, NoRows]);
    assert_eq!([write("42", "95"), write("41", "90")], [Done, NoRows]);
    assert_eq!(write("43", "90"), Done, "B's price is gone");
}

fn a_leader_that_has_lost_count_goes_on_in_a_new_term(database: Database) {
    let [client] = &mut database.clients("leader");
    create_product(client);
    let steps = listed("pricing-leader");
    let mut write =
        |token, op| attempt(client, &steps, &[("token", token), ("op", op), ("price", "90")]);

    assert_eq!([write("41", "1"), write("41", "2")], [Done, Done]);
    assert_eq!(write("41", "2"), NoRows, "a resend");
    assert_eq!(write("41", "1"), NoRows, "a restart in the same term");
    assert_eq!([write("42", "1"), write("41", "3")], [Done, NoRows]);
}

fn a_resend_changes_no_row_although_the_job_has_its_file(database: Database) {
    let [client] = &mut database.clients("export");
    execute(client, "CREATE TABLE job (id int, status text, attempt int, file text);");
    execute(client, "INSERT INTO job VALUES (7, 'running', 2, NULL);");
    let steps = listed("export-job");
    let mut finish = |mine, file| attempt(client, &steps, &[("mine", mine), ("file", file)]);

    assert_eq!([finish("1", "a"), finish("2", "b"), finish("2", "b")], [NoRows, Done, NoRows]);
    assert_eq!(client.ask("SELECT file FROM job;"), "b");
}

fn a_second_run_adds_only_what_a_crash_left_out(database: Database) {
    let [client] = &mut database.clients("second_run");
    for (question, table, key) in [
        ("billing-key", "bill (c int, period int, total int, PRIMARY KEY (c, period))", "customer"),
        ("sentinel-sync", "orders (id int PRIMARY KEY, total int)", "id"),
        ("morning-mail", "sent (day int PRIMARY KEY)", "day"),
    ] {
        execute(client, &format!("CREATE TABLE {table};"));
        let steps = listed(question);
        let values = |number| [(key, number), ("period", "202701"), ("total", "30")];

        crash_after(database.connect("second_run"), &steps, &values("1"));
        let second_run = ["1", "2"].map(|number| attempt(client, &steps, &values(number)));
        assert_eq!(second_run, [Duplicate, Done], "{question}");
    }
}

test_on_each_database!(
    a_build_is_deleted_only_once_it_can_never_be_live,
    each_day_is_settled_once_in_any_order,
    an_order_is_charged_once_whatever_its_tokens,
    a_repeated_message_is_a_duplicate_and_earns_nothing,
    a_seat_has_one_ticket_after_a_crash,
    a_refund_survives_a_retry_under_a_new_lock,
    a_raise_shuts_out_the_old_holder_even_if_the_new_one_crashes,
    a_token_stops_a_resend_but_not_an_old_price_under_a_new_lock,
    a_leader_that_has_lost_count_goes_on_in_a_new_term,
    a_resend_changes_no_row_although_the_job_has_its_file,
    a_second_run_adds_only_what_a_crash_left_out,
);

fn next_id(client: &mut Client, steps: &[String]) -> u64 {
    let answer = client.ask(&steps[..2].join("\n"));
    answer.parse().expect(&answer)
}

/// The table stands for a replica that has seen the IDs up to 5000, while the primary got to 5042. Released locks have no rows.
fn skipped_ids_are_above_all_earlier_ones(database: Database) {
    let [client] = &mut database.clients("skipped_ids");
    execute(client, &database.numbered_table("token_ids", "note text", 1));
    execute(client, "INSERT INTO token_ids (id) VALUES (1);");
    let counter = "SELECT auto_increment FROM information_schema.tables \
        WHERE table_schema = database() AND table_name = 'token_ids';";
    assert_eq!(client.ask(counter), "2");
    execute(client, "INSERT INTO token_ids (id) VALUES (5000);");
    execute(client, "DELETE FROM token_ids WHERE id > 1;");

    assert_eq!(client.ask("SELECT MAX(id) FROM token_ids;"), "1", "1000 more would skip nothing");
    let cached = if database == Database::Mysql { "2" } else { "5001" };
    assert_eq!(client.ask(counter), cached);

    let steps = linked("id-after-failover", client);
    crash_after(database.connect("skipped_ids"), &steps[..2], &[]);
    let drawn = next_id(client, &steps);
    assert_eq!(drawn, 5002, "without the skip, this would be a token for the second time");

    let drawn = drawn.to_string();
    let skips = [(); 2].map(|()| attempt(client, &steps[2..], &[("n", drawn.as_str())]));
    assert_eq!(skips, [Done, Duplicate]);
    assert_eq!(next_id(client, &steps), 6003);
}

#[test]
fn mysql_skips_the_ids_that_a_replica_has_lost() {
    skipped_ids_are_above_all_earlier_ones(Database::Mysql);
}

#[test]
fn mariadb_skips_the_ids_that_a_replica_has_lost() {
    skipped_ids_are_above_all_earlier_ones(Database::Mariadb);
}
