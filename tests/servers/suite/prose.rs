//! Runs the SQL that stands in the lessons' prose and cards, and checks what they say about it.

use crate::{fix_cards, pages};
use fencelab::{ids::RowId, token::Token};
use fencelab_test_servers::system::{Lock, Store, sql::Client};

const DATABASES: [&str; 4] = ["PostgreSQL", "MySQL", "MariaDB", "SQLite"];

const RESET_ROWS: &str = "DELETE FROM stock; DELETE FROM orders;
    INSERT INTO stock VALUES (7, 1); INSERT INTO orders VALUES (7, 'new', 3, 0, 0);";

/// Runs every `sql` block that names this database in its first line. The database has to be empty.
pub fn blocks_do_what_their_pages_say(mut client: Client) {
    client.run("schema", &[]);
    client.create(RowId(7));
    client.ask(
        "CREATE TABLE stock (item int, quantity int);
        CREATE TABLE orders (id int, status text, version int, fence bigint, operation bigint);",
    );
    let mut count = 0;
    for file in pages::all("") {
        for block in pages::blocks(&file, "sql") {
            let (first, block) = block.split_once('\n').expect(&file);
            let names: Vec<_> = first.trim_start_matches("-- ").split(", ").collect();
            let is_named = names.iter().all(|name| DATABASES.contains(name));
            assert!(is_named, "{file}: begin the block with its databases: -- MySQL, SQLite");
            if names.contains(&client.sql.title) {
                assert_eq!(client.ask(RESET_ROWS), "");
                check(&mut client, &file, block);
                count += 1;
            }
        }
    }
    assert!(count >= 6, "{count} blocks: are they still found?");
}

fn check(client: &mut Client, file: &str, block: &str) {
    match file.rsplit('/').nth(1).expect("it's in a lesson") {
        _ if fix_cards::runs(file, block) => {}
        "04-checking" if block.contains("UPDATE account") => pays_once(client, block),
        "04-checking" => with_product(client, |client| assert_eq!(client.ask(block), "40")),
        "06-limits" => with_product(client, |client| raises_the_watermark(client, block)),
        "08-remember" | "class" => with_product(client, |client| follows_the_rule(client, block)),
        "05-scope" => explains_or_ends_an_outage(client, block),
        "04-oversell" | "12-version" => is_applied_once(client, block),
        "05-lost-lock" => {
            let (write, why) = block.split_at(block.find("SELECT").expect("it asks why"));
            is_applied_once(client, write);
            assert_eq!(client.ask(why), "41", "0 rows without a newer holder");
            client.ask("UPDATE orders SET fence = 42, operation = 0;");
            assert_eq!([changed(client, write), client.ask(why)], ["0", "42"]);
            client.ask("DELETE FROM orders;");
            assert_eq!([changed(client, write), client.ask(why)], ["0", ""]);
        }
        "08-pooler" => {
            let locks = "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid();";
            let watched = block.replace("COMMIT;", &format!("{locks} COMMIT; {locks}"));
            assert_eq!(client.ask(&watched).trim(), "1\n0");
        }
        "09-cron" => {
            let (create, insert) = block.split_once("\n\n").expect("it has two parts");
            assert_eq!(client.ask(create), "");
            is_applied_once(client, insert);
            client.ask("DROP TABLE runs;");
        }
        "18-queue" => {
            let (create, refund) = block.split_once("\n\n").expect("it has two parts");
            assert_eq!(client.ask(create), "");
            assert_eq!(client.ask("DELETE FROM account;"), "");
            assert_eq!(changed(client, refund), "0", "a missing account doesn't use up the key");
            client.create(RowId(7));
            is_applied_once(client, refund);
            client.ask("DROP TABLE handled;");
        }
        // `scripts/job_table.rs` runs these blocks together.
        "21-job-table" => {}
        _ => unreachable!("{file}: add what its SQL has to do to this function"),
    }
}

/// Product 7 costs 100, and its watermark is 40.
fn with_product(client: &mut Client, check: impl FnOnce(&mut Client)) {
    client.ask("CREATE TABLE product (id int, price int, fence bigint, operation bigint);");
    client.ask("INSERT INTO product VALUES (7, 100, 40, 3);");
    check(client);
    client.ask("DROP TABLE product;");
}

/// The statement has token 42 and operation 1.
fn pays_once(client: &mut Client, payment: &str) {
    let numbered = |token: u32, operation: u32| {
        let own =
            payment.replace("42, operation = 1", &format!("{token}, operation = {operation}"));
        own.replace("(42, 1)", &format!("({token}, {operation})"))
    };
    is_applied_once(client, payment);
    assert_eq!(changed(client, &numbered(42, 2)), "1", "the next payment");
    assert_eq!(changed(client, &numbered(41, 9)), "0", "a stale token");
    assert_eq!(changed(client, payment), "0", "a payment that was overtaken");
    client.ask("DELETE FROM account;");
    client.create(RowId(7));
}

fn raises_the_watermark(client: &mut Client, raise: &str) {
    is_applied_once(client, raise);
    let admits = "SELECT count(*) FROM product WHERE price = 100 AND (fence, operation) <";
    assert_eq!(client.ask(&format!("{admits} (41, 1);")), "0", "A is rejected");
    assert_eq!(client.ask(&format!("{admits} (42, 1);")), "1", "B can write");
}

/// The statement that readers learn by heart, as lesson 4 prints it.
fn follows_the_rule(client: &mut Client, statement: &str) {
    assert_eq!(statement.trim(), pages::text("04-checking/write.sql").trim());
    let statement = statement.replace(":price", "95").replace(":id", "7");
    let counts =
        ["42", "42", "41", "43"].map(|token| changed(client, &statement.replace(":token", token)));
    assert_eq!(counts, ["1", "0", "0", "1"]);
}

/// After a restore, the lock's counter is at 41 and the row's watermark at 42.
fn explains_or_ends_an_outage(client: &mut Client, block: &str) {
    let token = client.acquire("product:7", 60_000).expect("the lock is free");
    assert!(client.release("product:7", token));
    client.ask("UPDATE lease SET token = 41; CREATE TABLE product (id int, fence bigint);");
    client.ask("INSERT INTO product VALUES (7, 42);");
    // The comments give the answers, and a command line client may take one for the start of a statement.
    let lines = block.lines().filter_map(|line| line.split("--").next());
    let answer = client.ask(&lines.collect::<Vec<_>>().join("\n"));
    if block.contains("SELECT") {
        assert_eq!(answer, "42\n41");
    } else {
        assert_eq!(client.acquire("product:7", 60_000), Some(Token(1042)));
    }
    client.ask("DELETE FROM lease; DROP TABLE product;");
}

fn changed(client: &mut Client, statement: &str) -> String {
    client.ask(&format!("{statement}\n{}", client.sql.row_count))
}

fn is_applied_once(client: &mut Client, statement: &str) {
    assert_eq!([changed(client, statement), changed(client, statement)], ["1", "0"], "{statement}");
}

/// The statements of the interview's question page, which also says to raise the watermark first. The database has to be empty.
pub fn summaries_survive_a_raise_and_a_retry(mut client: Client) {
    client.run("schema", &[]);
    let text = pages::text("questions/20-interview/lesson.toml");
    assert!(text.contains("UPDATE "));
    for (start, _) in text.match_indices("UPDATE ") {
        let write = text[start..].split_inclusive(';').next().expect("it isn't empty");
        assert!(!write.contains('\n'), "give a whole statement, with its semicolon");
        client.ask("DELETE FROM account;");
        client.create(RowId(7));
        assert_eq!(client.raise(RowId(7), Token(41)), "accepted");
        is_applied_once(&mut client, write);
        client.ask("UPDATE account SET balance = 200, operation = 2;");
        assert_eq!(changed(&mut client, write), "0", "a retry after the next write");
        assert_eq!(client.raise(RowId(7), Token(42)), "accepted");
        assert_eq!(changed(&mut client, write), "0", "a stale token");
    }
}
