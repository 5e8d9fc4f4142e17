//! Writes scripts on the list of what can be proved (`docs/sql-reference.md`), and one step beside it.

use super::cases::Case;
use fencelab::explore::Answer;
use proptest::{
    prelude::RngExt,
    test_runner::{RngAlgorithm, TestRng},
};
use std::{collections::BTreeSet, iter};

/// As many as a long run has.
const SCRIPTS_TO_COVER_THE_LIST: usize = 3000;

/// What `<symbol>` can become. A choice that is there twice is twice as likely.
struct Rule {
    symbol: &'static str,
    listed: &'static [&'static str],
    /// A script has at most one of these.
    beside: &'static [&'static str],
}

const fn rule(
    symbol: &'static str,
    listed: &'static [&'static str],
    beside: &'static [&'static str],
) -> Rule {
    Rule { symbol, listed, beside }
}

const FILE: &str = "\
<lock>CREATE TABLE account (id int PRIMARY KEY, code varchar(4) NOT NULL UNIQUE, team int NOT NULL, \
balance <balance type>, credit decimal(8, 2) NOT NULL, fence bigint NOT NULL)<engine>;
CREATE TABLE entry (id int PRIMARY KEY, account int NOT NULL<parent>);
CREATE TABLE note (id serial PRIMARY KEY, worker int NOT NULL, seen int);
INSERT INTO account VALUES (1, 'li', 1, 100, 0.10, 0), (2, 'wang', 1, 90, 0.20, 0), (3, 'zhao', 2, 5, 1, 0);
CREATE TABLE lease (id int PRIMARY KEY, owner int NOT NULL, expires_at bigint NOT NULL);
INSERT INTO entry VALUES (1, 1), (2, 2);
INSERT INTO lease VALUES (1, 0, 0);
-- worker A: me = 11, id = 1, other = 2, code = 'li', amount = 70, fee = 0.20
<workers and script>
-- result
SELECT id, code, team, balance, credit FROM account;
SELECT id, account FROM entry;
SELECT worker, seen FROM note;
";

/// Each read gives `:seen`, and most writes use it, so a read that a server answers otherwise shows.
const RULES: [Rule; 20] = [
    rule("lock", &["-- no lock\n", "-- no lock\n", ""], &[]),
    rule(
        "balance type",
        &["int NOT NULL", "bigint NOT NULL", "int NOT NULL CHECK (balance >= 0)"],
        &["float NOT NULL"],
    ),
    rule("engine", &["", "", "", "", "", " ENGINE=InnoDB"], &[" ENGINE=MyISAM"]),
    rule(
        "parent",
        &["", ", FOREIGN KEY (account) REFERENCES account (id)"],
        &[" REFERENCES account (id)"],
    ),
    rule(
        "workers and script",
        &[
            "<other workers>\n<script>",
            "<other workers>\n<script>",
            "<other workers>\n<script>",
            "<other workers>\n<script>",
            "<script>\n<other workers>\n<script>",
            "<other workers>\n<take lease>\n<leased write>",
        ],
        &[],
    ),
    rule(
        "take lease",
        &[
            "UPDATE lease SET owner = :me, expires_at = :now + 30 WHERE id = 1 AND expires_at < :now;",
            "UPDATE lease SET owner = :me, expires_at = :now WHERE id = 1 AND :now - expires_at > 30; -- takes the lock",
            "BEGIN;\nSELECT owner FROM lease WHERE id = 1 AND expires_at <= :now FOR UPDATE;\n\
             UPDATE lease SET owner = :me, expires_at = :now + 30 WHERE id = 1; -- takes the lock\nCOMMIT;",
        ],
        &[],
    ),
    rule(
        "leased write",
        &[
            "<write>",
            "<write>\nUPDATE lease SET expires_at = 0 WHERE id = 1 AND owner = :me; -- 0 rows is fine",
            "BEGIN;\nSELECT owner FROM lease WHERE id = 1 AND owner = :me AND expires_at > :now FOR UPDATE;\n<write>\nCOMMIT;",
        ],
        &[],
    ),
    rule(
        "other workers",
        &[
            "-- worker B: me = 12, id = 1, other = 2, code = 'li', amount = 50, fee = 0.05",
            "-- worker B: me = 12, id = 2, other = 1, code = 'wang', amount = 50, fee = 0.05",
            "-- worker B: me = 12, id = 2, other = 1, code = 'li', amount = 20, fee = 0.10",
            "-- worker B: me = 11, id = 1, other = 2, code = 'li', amount = 70, fee = 0.20",
        ],
        &["-- worker B: me = 12, id = 2, other = 1, code = 'Li ', amount = 50, fee = 0.05"],
    ),
    rule(
        "script",
        &[
            "<transaction>",
            "<transaction>",
            "<transaction>",
            "<transaction>",
            "<write>\n<write>",
            "<read>\n<write>",
            "<write>\n<transaction>",
            "<read>\n<transaction>",
            "<transaction>\n<write>",
            "UPDATE account SET fence = :token WHERE id = :id AND fence <= :token;\n<read>\n\
             UPDATE account SET <assignment> WHERE id = :id AND fence = :token;",
        ],
        &[],
    ),
    rule(
        "transaction",
        &[
            "BEGIN;\n<locking read>\n<write>\nCOMMIT;",
            "BEGIN;\n<locking read>\n<write>\n<write>\nCOMMIT;",
            "BEGIN;\n<write>\n<locking read>\n<write>\nCOMMIT;",
            "BEGIN;\n<write>\n<write>\nCOMMIT;",
            "BEGIN;\n<read>\n<write>\nCOMMIT;",
            "BEGIN;\nUPDATE account SET <assignment> WHERE id = :id;\n\
             SELECT balance AS seen FROM account WHERE id = :id;\n<write>\nCOMMIT;",
        ],
        &[
            "BEGIN;\n<write>\n<read>\n<write>\nCOMMIT;",
            "BEGIN;\nUPDATE account SET balance = balance - :amount WHERE id = :id;\n\
             SELECT balance AS seen FROM account WHERE id = :other;\n\
             INSERT INTO note (worker, seen) VALUES (:me, :seen);\nCOMMIT;",
            "BEGIN;\nINSERT INTO entry VALUES (:me, 1);\nSELECT COUNT(*) AS seen FROM entry;\n\
             INSERT INTO note (worker, seen) VALUES (:me, :seen);\nCOMMIT;",
            "BEGIN;\n<locking read>\n<read>\n<write>\nCOMMIT;",
            "BEGIN;\n<read>\nUPDATE account SET team = team WHERE id = :id;\n\
             SELECT balance AS seen FROM account WHERE id = :id;\n<write>\nCOMMIT;",
            "BEGIN;\nDELETE FROM entry WHERE id = 1;\nINSERT INTO entry VALUES (1, :id);\n<write>\nCOMMIT;",
            "BEGIN;\nINSERT INTO note (worker) VALUES (:me) RETURNING id AS seen;\n<write>\nCOMMIT;",
        ],
    ),
    rule(
        "read",
        &[
            "SELECT balance AS seen FROM account WHERE <row><condition>;",
            "SELECT SUM(balance) AS seen FROM account WHERE team = 1;",
            "SELECT COUNT(*) AS seen FROM entry WHERE account = :id;",
            "SELECT MAX(id) - MIN(id) AS seen FROM account;",
            "SELECT id AS seen FROM account ORDER BY team, id LIMIT 1;",
            "SELECT team AS seen FROM account WHERE id = :id AND EXISTS (SELECT 1 FROM entry WHERE id = 1);",
        ],
        &["SELECT id AS seen FROM account WHERE team = 1;"],
    ),
    rule(
        "locking read",
        &["SELECT balance AS seen FROM account WHERE <row><condition> FOR UPDATE;<zero rows>"],
        &[
            "SELECT id AS seen FROM account ORDER BY balance DESC, id LIMIT 1 FOR UPDATE;",
            "SELECT id AS seen FROM entry ORDER BY id DESC LIMIT 1 FOR UPDATE;",
            "SELECT account AS seen FROM entry WHERE id = 3 FOR UPDATE; -- 0 rows is fine",
        ],
    ),
    rule(
        "write",
        &[
            "UPDATE account SET <assignment> WHERE <row><condition>;<zero rows>",
            "UPDATE account SET <assignment> WHERE <row><condition>;",
            "UPDATE account SET <assignment> WHERE <row><condition>;",
            "UPDATE account SET <assignment>, fence = :token WHERE <row> AND fence <= :token;",
            "INSERT INTO note (worker, seen) VALUES (:me, :seen);",
            "<write of an entry>",
        ],
        &[
            "UPDATE account SET <assignment> WHERE id = :id AND (SELECT SUM(balance) FROM entry, account AS own WHERE own.id = entry.account) > 0;",
            "INSERT INTO entry SELECT :me, :id FROM account WHERE id = :id AND NOT EXISTS (SELECT 1 FROM entry WHERE id > 2);",
            "UPDATE account SET balance = (SELECT COUNT(*) FROM entry) WHERE <row>;",
            "REPLACE INTO entry VALUES (3, :id);",
            "DELETE FROM account WHERE id = 3;\nINSERT INTO entry VALUES (:me, 3);",
        ],
    ),
    rule(
        "write of an entry",
        &[
            "INSERT INTO entry VALUES (:me, :id);",
            "INSERT INTO entry VALUES (3, :id);",
            "INSERT IGNORE INTO entry VALUES (3, :id);<zero rows>",
            "INSERT INTO entry VALUES (3, :id) ON CONFLICT DO NOTHING;<zero rows>",
            "INSERT INTO entry VALUES (3, :id) ON CONFLICT (id) DO UPDATE SET account = :other;",
            "UPDATE entry SET account = :other WHERE id = 1;",
            "DELETE FROM entry WHERE id = :id;<zero rows>",
        ],
        &["UPDATE entry SET id = id + 10 WHERE id = :id;"],
    ),
    rule(
        "row",
        &["id = :id", "id = :id", "id = :other", "id = 1", "code = :code"],
        &["team = 1", "balance > 80", "id IN (:id, :other)"],
    ),
    rule(
        "condition",
        &[
            "",
            "",
            "",
            " AND balance >= :amount",
            " AND balance = :seen",
            " AND balance = :seen",
            " AND balance BETWEEN 50 AND 120",
            " AND team IN (1, 3)",
            " AND (code <> 'wang' OR credit > 0.15)",
        ],
        &[" AND credit + :fee <= 0.30", " AND code < 'm'"],
    ),
    rule("zero rows", &["", "", "", " -- 0 rows is fine"], &[]),
    rule(
        "assignment",
        &[
            "balance = balance - :amount",
            "balance = <number>",
            "balance = <number>",
            "credit = credit + :fee",
            "team = team + 1",
        ],
        &[
            "balance = balance - :amount, team = balance",
            "code = CONCAT(code, 'xyz')",
            "credit = credit * 1.25",
        ],
    ),
    rule(
        "number",
        &[
            ":seen - :amount",
            "balance + :seen",
            "balance * 2",
            "CASE WHEN balance > :amount THEN balance - :amount ELSE 0 END",
            "<function>",
        ],
        &["balance / 3", "balance + LENGTH(code)"],
    ),
    rule(
        "function",
        &[
            "GREATEST(balance, :seen)",
            "LEAST(balance, :amount)",
            "ABS(balance - :seen)",
            "COALESCE(NULLIF(balance, 100), :amount)",
            "IFNULL(:seen, 0)",
            "IF(balance > 50, 1, 2)",
        ],
        &["GREATEST(balance, NULL)"],
    ),
];

pub struct GeneratedScript {
    pub text: String,
    pub faults: u8,
    /// The listed choices that it's made of.
    choices: Vec<&'static str>,
}

/// The same ones each time, without end.
pub fn scripts() -> impl Iterator<Item = GeneratedScript> {
    let mut random = TestRng::from_seed(RngAlgorithm::ChaCha, &[57; 32]);
    iter::repeat_with(move || generate(&mut random))
}

fn generate(random: &mut TestRng) -> GeneratedScript {
    let mut text = FILE.to_owned();
    let mut choices = Vec::new();
    let mut is_listed = true;
    while let Some(rule) = RULES.iter().find(|rule| text.contains(&format!("<{}>", rule.symbol))) {
        let steps_aside = is_listed && random.random_range(0..30) < rule.beside.len();
        let options = if steps_aside { rule.beside } else { rule.listed };
        let choice = options[random.random_range(0..options.len())];
        text = text.replacen(&format!("<{}>", rule.symbol), choice, 1);
        if steps_aside {
            is_listed = false;
        } else {
            choices.push(choice);
        }
    }
    if text.contains("MyISAM") {
        // MySQL can't create a foreign key to such a table.
        text = text.replace(", FOREIGN KEY (account) REFERENCES account (id)", "");
    }
    let faults = u8::from(random.random_ratio(1, 8));
    GeneratedScript { text: with_known_values(&text), faults, choices }
}

/// Replaces `:seen` before a role's first read, and `:token` if there's no lock service.
fn with_known_values(text: &str) -> String {
    let roles: Vec<_> = text.split("-- worker").map(with_known_seen).collect();
    let text = roles.join("-- worker");
    let has_service = !text.starts_with("-- no lock") && !text.contains("-- takes the lock");
    if has_service { text } else { text.replace(":token", ":me") }
}

fn with_known_seen(role: &str) -> String {
    let first_read = role.find(" AS seen");
    let end_of_read = first_read.and_then(|start| Some(start + role[start..].find(';')?));
    let (before, after) = role.split_at(end_of_read.unwrap_or(role.len()));
    before.replace(":seen", ":amount") + after
}

/// The codes in the list's table.
fn documented_codes() -> BTreeSet<&'static str> {
    let docs = include_str!("../../../../docs/sql-reference.md");
    let (_, list) = docs.split_once("| on the list |").expect("the list is a table");
    let rows = list.lines().skip(2).take_while(|line| line.starts_with('|'));
    rows.filter_map(|row| row.split(" | ").nth(1)?.split('`').nth(1)).collect()
}

#[test]
fn generated_scripts_cover_the_list_in_sqlite() {
    let mut unused: BTreeSet<_> = RULES.iter().flat_map(|rule| rule.listed).collect();
    let mut codes = documented_codes();
    assert!(codes.len() > 10, "{codes:?}");
    for script in scripts().take(SCRIPTS_TO_COVER_THE_LIST) {
        if unused.is_empty() && codes.is_empty() {
            break;
        }
        let report = Case::new(&script.text, None, script.faults).report;
        if report.answer == Answer::Safe {
            unused.retain(|choice| !script.choices.contains(choice));
        }
        if let Some(doubt) = report.doubt {
            codes.remove(doubt.kind.code());
        }
    }
    assert!(unused.is_empty(), "no safe script has {unused:#?}");
    assert!(codes.is_empty(), "no script is beside the list for {codes:?}");
}
