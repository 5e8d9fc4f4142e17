//! `explore`, `check` and `grade` with SQL scripts.

use crate::support::{fencelab, folder, folder_with};
use serde_json::{Value, json};
use std::fs;

const CASES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/cases/sql");

fn case(name: &str) -> String {
    format!("{CASES}/{name}.sql")
}

fn text(name: &str) -> String {
    fs::read_to_string(case(name)).expect("it's a case")
}

#[test]
fn every_case_gives_its_labelled_result() {
    let mut count = 0;
    for file in fs::read_dir(CASES).expect("there are cases") {
        let path = file.expect("it's listed").path().display().to_string();
        let text = fs::read_to_string(&path).expect("it's a text");
        let header = |name| text.lines().find_map(|line| line.strip_prefix(name));
        let flags: Vec<_> = header("-- flags: ").unwrap_or_default().split_whitespace().collect();
        let (status, result) = match path.rsplit('.').nth(1) {
            Some("safe") => (0, ",pass,"),
            Some("broken") => (1, ",fail,"),
            Some("mistake") => (2, ",stopped,"),
            _ => (4, ",stopped,"),
        };
        if let Some(exercise) = header("-- fixes: ") {
            let exercise = format!("{CASES}/{exercise}");
            let (_, out, err) = fencelab(&[&["grade", &exercise, &path], &flags[..]].concat(), "");
            assert!(out.contains(result), "{out}{err}");
        } else {
            for command in ["explore", "check"] {
                assert_eq!(
                    fencelab(&[&[command, &path], &flags[..]].concat(), "").0,
                    Some(status),
                    "{path}"
                );
            }
        }
        count += 1;
    }
    assert!(count >= 29);
}

/// The path of each file in a folder beside the scripts' own, and the parts of its name.
fn labelled(folder: &str) -> Vec<(String, Vec<String>)> {
    let files = fs::read_dir(format!("{CASES}/../{folder}")).expect("there are cases");
    let mut all = Vec::new();
    for file in files.map(|file| file.expect("it's listed")) {
        let parts = file.file_name().to_string_lossy().split('.').map(str::to_owned).collect();
        all.push((file.path().display().to_string(), parts));
    }
    assert!(all.len() >= 14);
    all
}

#[test]
fn without_a_server_no_verdict_contradicts_one() {
    for (path, name) in labelled("servers") {
        let contradiction = if name[2] == "broken" { 0 } else { 1 };
        assert_ne!(fencelab(&["explore", &path], "").0, Some(contradiction), "{path}");
    }
}

#[test]
fn a_script_that_was_not_really_checked_does_not_exit_with_0() {
    for (name, expected) in [
        ("never-colon.broken", 1),
        ("never-with-words.broken", 1),
        ("count-in-code.refused", 4),
        ("unmarked-lease.refused", 4),
    ] {
        let (status, out, _) =
            fencelab(&["explore", &format!("{CASES}/../defaults/{name}.sql")], "");
        assert_eq!(status, Some(expected), "{out}");
        assert!(!out.contains("--on"), "a server wouldn't help: {out}");
    }
}

#[test]
fn every_answer_to_a_challenge_gets_its_labelled_result() {
    for (path, name) in labelled("challenges") {
        let (_, out, err) = fencelab(&["grade", &name[0], &path], "");
        assert!(out.contains(&format!(",{},", name[2])), "{out}{err}");
    }
}

#[test]
fn a_grade_names_the_requests_of_further_data() {
    let answer = format!("{CASES}/../challenges/sql-price.id7.fail.sql");
    let (_, out, _) = fencelab(&["grade", "sql-price", &answer], "");
    assert!(out.contains("with other data") && out.contains("A (:id = 3, :price = 40)"), "{out}");
}

#[test]
fn every_mistake_is_printed() {
    let text = text("price.broken").replace(":id", "?").replace("SELECT id", "SELECT di");
    assert_eq!(fencelab(&["explore", "-"], &text).1.matches("error[sql-").count(), 2);
    let (_, json, _) = fencelab(&["explore", "-", "--json"], &text);
    assert_eq!(json.matches("\"code\"").count(), 2);
    assert!(fencelab(&["check", "-"], &text).1.contains("\n-:9: error: there's no column `di`"));
}

#[test]
fn the_manual_shows_what_is_printed() {
    let manual = include_str!("../../../docs/sql.md");
    let block = |language| {
        manual
            .split_once(language)
            .and_then(|(_, rest)| rest.split_once("```"))
            .expect("it has one")
            .0
    };
    let (status, out, _) = fencelab(&["explore", "-"], block("```sql\n"));
    assert_eq!(status, Some(1));
    assert!(out.starts_with(block("```text\n")), "{out}");
}

#[test]
fn the_manuals_order_times_out_against_its_payment() {
    let manual = include_str!("../../../docs/sql.md");
    let (_, section) = manual.split_once("### A job that times out").expect("it has that section");
    let blocks: Vec<_> = section.split("```").collect();
    let script = blocks[1].trim_start_matches("sql\n");
    let (status, out, _) = fencelab(&["explore", "-"], script);
    assert_eq!(status, Some(1));
    assert!(out.starts_with(blocks[3].trim_start_matches("text\n")), "{out}");

    let fixed = script.replace("id = 1;", "id = 1 AND state = 'pending';");
    assert_eq!(fencelab(&["explore", "-"], &fixed).0, Some(0));
}

#[test]
fn columns_line_up_in_chinese() {
    let (_, out, _) = fencelab(
        &["explore", "-", "--lang", "zh"],
        &text("price.broken").replace("worker A", "worker 小李"),
    );
    assert!(
        out.contains("\n小李      拿到锁，令牌41\n") && out.contains("\nB     6   UPDATE"),
        "{out}"
    );
}

#[test]
fn exit_statuses() {
    let price = text("price.broken");
    for (text, flags, status) in [
        (price.clone(), &["--short-pauses"][..], 0),
        (price.replace(":id", "?"), &[], 2),
        (price.clone(), &["--states", "3"], 3),
        (price.replace(":id", "9"), &[], 4),
        (text("pay.broken"), &[], 0),
        (text("pay.broken"), &["--fault-kinds", "crash"], 1),
        (price.clone(), &["--short-pauses", "--fault-kinds", "failover"], 2),
        (price.clone(), &["--short-pauses", "--clocks-differ"], 2),
        (price.clone(), &["--short-pauses", "--out-of-order"], 2),
    ] {
        for command in ["explore", "check"] {
            assert_eq!(
                fencelab(&[&[command, "-"], flags].concat(), &text).0,
                Some(status),
                "{command} {flags:?}"
            );
        }
    }
}

#[test]
fn an_unproved_script_hides_no_broken_one() {
    let unproved = text("price.broken").replace(":id", "9");
    assert_eq!(fencelab(&["check", &case("pay.broken"), "-"], &unproved).0, Some(4));
    assert_eq!(
        fencelab(&["check", &case("price.broken"), "-", &case("pay.broken")], &unproved).0,
        Some(1)
    );
}

#[test]
fn other_commands_leave_a_script_alone() {
    for command in ["run", "fmt", "draw"] {
        let (status, _, err) = fencelab(&[command, "-"], &text("price.broken"));
        assert!(status == Some(2) && err.contains("SQL script"), "{err}");
    }
}

#[test]
fn json_has_the_example_or_the_mistake() {
    let json = |text: &str| -> Value {
        serde_json::from_str(&fencelab(&["explore", "-", "--json"], text).1).expect("it's JSON")
    };
    let broken = json(&text("price.broken"));
    assert_eq!((&broken["version"], &broken["answer"]), (&json!(1), &json!("broken")));
    let example = &broken["example"];
    assert_eq!(example["events"][0]["token"], "41");
    assert_eq!(example["events"][3]["statement"], "UPDATE product SET price = 95 WHERE id = 7");
    assert_eq!(example["events"][3]["line"], 5);
    assert_eq!(
        example["right"],
        json!([{ "columns": ["id", "price"], "rows": [["7", "95"], ["8", "500"]], "differs": [[false, true], [false, false]] }])
    );
    let mistake = &json(&text("price.broken").replace(":id", "?"))["diagnostics"][0];
    assert_eq!((&mistake["code"], &mistake["line"]), (&json!("sql-value"), &json!(5)));
}

#[test]
fn each_code_is_explained_with_its_own_mistake() {
    let (_, all, _) = fencelab(&["explain"], "");
    let codes: Vec<_> = all.split_whitespace().filter(|code| code.starts_with("sql-")).collect();
    assert_eq!(codes.len(), 7);
    for code in codes {
        let (_, out, _) = fencelab(&["explain", code], "");
        assert!(out.contains(&format!("error[{code}]")), "{out}");
    }
}

#[test]
fn a_class_is_graded() {
    let class = folder("sql-class");
    let right = text("price-fence.safe");
    for (name, content) in [
        ("ann/answer.sql", &*right),
        ("ann/copy.sql", &text("price.broken")),
        ("ann/notes.txt", "Dear teacher, here it is."),
        ("bo.html", &format!("<pre>{}</pre>", right.replace('<', "&lt;"))),
        ("cy/one.sql", &right),
        ("cy/two.sql", &text("price-no-id.broken")),
        ("di.sql", &text("price.broken")),
        ("ed.sql", "-- later"),
        ("fay.txt", &format!("-- see https://example.org\n{right}")),
        ("gus.sql", "UPDATE product SET price = NOW()"),
        (
            "hal.sql",
            "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i FROM n) SELECT count(*) FROM n",
        ),
    ] {
        let path = class.join(name);
        fs::create_dir_all(path.parent().expect("it's in the class")).expect("it can be made");
        fs::write(path, content).expect("it can be written");
    }
    let (status, out, _) =
        fencelab(&["grade", &case("price.broken"), &class.display().to_string()], "");
    let rows = out.replace('"', "");
    let starts = [
        "who,result,why",
        "ann,pass,Safe",
        "bo.html,pass,Safe",
        "cy,fail,There are 2 different answers",
        "di.sql,fail,The script is unchanged",
        "ed.sql,fail,The submission is empty.",
        "fay.txt,pass,Safe",
        "gus.sql,stopped,Not checked",
        "hal.sql,stopped,Stopped early on line 1: the limit on instructions",
    ];
    assert_eq!((status, rows.lines().count()), (Some(3), starts.len()), "{out}");
    for (row, start) in rows.lines().zip(starts) {
        assert!(row.starts_with(start), "{row}");
    }
}

#[test]
fn an_exercise_has_to_be_broken_and_readable() {
    let answer = case("pay-fence.broken");
    for (exercise, why) in [
        (text("pay.broken"), "unchanged copy would pass"),
        (text("pay.broken").replace(":id", "?"), "line 7"),
        (text("pay.broken").replace(":id", "9"), "no worker succeeds"),
    ] {
        let (status, _, err) = fencelab(&["grade", "-", &answer], &exercise);
        assert!(status == Some(2) && err.contains(why), "{err}");
    }
}

const LEVELS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../lessons/levels");

#[test]
fn a_challenge_gets_a_verdict_for_each_fix_or_the_line_of_its_mistake() {
    let challenge = fs::read_to_string(format!("{LEVELS}/13-sql-price.toml")).expect("it's ours");
    let file = folder("challenge").join("mine.toml");
    let check = |text: &str, lang| {
        fs::write(&file, text).expect("written");
        let (status, out, _) =
            fencelab(&["check", "--lang", lang, &file.display().to_string()], "");
        (status, out)
    };
    let (status, out) = check(&format!("\u{feff}{}", challenge.replace('\n', "\r\n")), "en");
    assert_eq!(
        (status, out.matches("It can go wrong").count(), out.matches(": Safe").count()),
        (Some(0), 1, 2),
        "{out}"
    );
    for (old, new, told) in [
        ("AND fence < :token", "", ["isn't safe. It can go wrong", "这个改法不安全"]),
        ("fence < :token", "fence < :token AND 0 = 1", ["isn't safe", "这个改法不安全"]),
        ("AND fence < :token", "AND fense < :token", ["no column `fense`", "没有`fense`这一列"]),
        (";\n\n-- result", "; -- result", ["lines of its own", "请分行写"]),
        (
            "hints =",
            "faults = [\"delay\"]\nhints =",
            ["(faults): error: a challenge's faults", "faults只能是"],
        ),
        ("-- worker B", "-- worker B, D, E", ["two to four workers", "需要2到4个worker"]),
        (
            "(3, 60, 4999999990)",
            "(3, 60)",
            ["(further_data): error: with further data 1", "用第1组数据时"],
        ),
        (
            "id = :id AND fence < :token",
            "id = 7 AND fence < :token",
            ["with other data", "换一组数据"],
        ),
    ] {
        for (lang, told) in ["en", "zh"].into_iter().zip(told) {
            let (status, out) = check(&challenge.replacen(old, new, 1), lang);
            assert!(status == Some(2) && out.contains("mine.toml:") && out.contains(told), "{out}");
        }
    }
}

#[test]
fn an_answer_wins_in_spite_of_a_doubt_only_if_the_authors_fix_has_it_too() {
    let released = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/cases/released");
    for name in ["challenge-with-date", "challenge-not-proved"] {
        for path in [format!("{released}/{name}"), format!("{released}/{name}/levels/01-x.toml")] {
            let (status, out, _) = fencelab(&["check", &path], "");
            assert!(status == Some(0) && !out.contains("warning"), "{out}");
        }
    }
    let [date, text] = ["with-date", "not-proved"]
        .map(|name| format!("{released}/challenge-{name}/levels/01-x.toml"));
    let fix = fs::read_to_string(format!("{released}/challenge-with-date.answer.sql"))
        .expect("it's there");
    // SQLite runs this alone, but PostgreSQL doesn't.
    let not_atomic = "INSERT INTO booking SELECT :room, :day, :guest \
                      WHERE NOT EXISTS (SELECT 1 FROM booking WHERE room = :room AND day = :day);";
    let unfenced = "SELECT body FROM doc WHERE id = :id;\nUPDATE doc SET body = :body || :s, fence = 1 WHERE id = :id;";
    for (challenge, answer, status, told) in [
        (
            &*date,
            &*fix,
            0,
            "not proved for every server: line 2 depends on `day`, whose type SQLite may not treat as a server does. Your code",
        ),
        (&date, "INSERT INTO booking VALUES (:room, :day, :guest);", 1, "It can go wrong"),
        (&date, not_atomic, 3, "Not proved safe: line 1 has a subquery"),
        (&text, unfenced, 1, "It can go wrong"),
        (
            "sql-price",
            "UPDATE product SET price = :price, fence = :token WHERE id = :id AND fence < CAST(:token AS bigint);",
            3,
            "CAST",
        ),
    ] {
        let (found, out, _) = fencelab(&["grade", challenge, "-"], answer);
        assert!(found == Some(status) && out.contains(told), "{answer}: {out}");
    }
}

#[test]
fn a_password_is_not_repeated_if_the_flag_was_forgotten() {
    for address in [
        "postgresql://li:swordfish@localhost/shop",
        "postgresql://localhost/shop?user=li&password=swordfish",
        "jdbc:mysql://localhost?Pwd=swordfish",
        "host=localhost password=swordfish",
        "host = localhost password = 'swordfish'",
        "DATABASE_URL=\"postgis://li:swordfish@localhost/shop\"",
        "trilogy://li:swordfish@localhost/shop",
        "pgsql://li:swordfish@localhost/shop",
        "li:swordfish@tcp(localhost:3306)/shop",
    ] {
        for command in ["check", "explore"] {
            let (status, out, err) = fencelab(&[command, &case("price.broken"), address], "");
            assert!(status == Some(2) && out.is_empty() && err.ends_with("after --on\n"), "{err}");
        }
    }
}

/// What learners try first. Each has to fail for the reason that its challenge is about.
#[test]
fn the_challenges_catch_the_usual_slips() {
    let price = "UPDATE product SET price = :price, fence = :token WHERE";
    let page = "fence = :token WHERE id = :id AND fence";
    let pay = "UPDATE account SET balance = balance - :amount";
    let read = "SELECT balance FROM account WHERE id = :id AND balance >= :amount;";
    let write = "UPDATE account SET balance = :balance - :amount";
    let answer = folder("slips").join("answer.sql");
    for (challenge, script, result) in [
        ("13-sql-price", "UPDATE product SET price = :price WHERE id = :id AND fence < :token".to_owned(), "fail"),
        ("13-sql-price", format!("{price} fence < :token"), "fail"),
        ("13-sql-price", format!("{price} id = :id AND fence < :token").replace("= :token", "= 41"), "fail"),
        ("13-sql-price", format!("{price} id = :id AND fence < :token").replace("= :token", "= fence + :token"), "fail"),
        ("13-sql-price", format!("UPDATE product SET fence = :token WHERE fence < :token; {price} id = :id AND fence = :token"), "fail"),
        ("13-sql-price", format!("{price} id = :id AND fence <> :token"), "fail"),
        ("13-sql-price", format!("{price} id = :id AND :token >= fence"), "pass"),
        ("14-sql-null", format!("{price} id = :id AND fence < :token"), "fail"),
        ("14-sql-null", format!("{price} id = :id AND fence IS NULL OR fence < :token"), "fail"),
        ("14-sql-null", format!("{price} fence IS NULL OR fence < :token AND id = :id"), "fail"),
        ("14-sql-null", format!("{price} id = :id AND IFNULL(fence, -1) < :token"), "pass"),
        ("15-sql-two-writes", format!("UPDATE page SET title = :title, {page} < :token; UPDATE page SET body = :body, {page} < :token"), "fail"),
        ("15-sql-two-writes", format!("UPDATE page SET title = :title, {page} < :token; UPDATE page SET body = :body, {page} = :token"), "pass"),
        ("16-sql-withdraw", format!("{read} {write}, {page} < :token"), "fail"),
        ("16-sql-withdraw", format!("BEGIN; {read} {write} WHERE id = :id; COMMIT"), "fail"),
        ("16-sql-withdraw", format!("{pay} WHERE id = :id AND balance > :amount"), "fail"),
        ("16-sql-withdraw", format!("{read} {write} WHERE id = :id AND balance = :balance"), "pass"),
        ("17-sql-pay", format!("{pay}, {page} < :token"), "fail"),
        ("17-sql-pay", format!("INSERT INTO payment VALUES (:request); {pay} WHERE id = :id"), "fail"),
        ("17-sql-pay", format!("BEGIN; INSERT INTO payment VALUES (:token); {pay} WHERE id = :id; COMMIT"), "fail"),
        ("17-sql-pay", format!("BEGIN; INSERT INTO payment VALUES (:amount); {pay} WHERE id = :id; COMMIT"), "fail"),
        ("18-sql-coupon", "CREATE INDEX once ON coupon (customer); INSERT INTO coupon VALUES (:customer)".to_owned(), "fail"),
        ("18-sql-coupon", "CREATE UNIQUE INDEX once ON coupon (customer); INSERT IGNORE INTO coupon VALUES (:customer)".to_owned(), "pass"),
    ] {
        fs::write(&answer, &script).expect("written");
        let challenge = format!("{LEVELS}/{challenge}.toml");
        let (_, out, err) = fencelab(&["grade", &challenge, &answer.display().to_string()], "");
        assert!(out.contains(&format!(",{result},")), "{script}\n{out}{err}");
    }
}

#[test]
fn check_and_explore_name_the_server_that_a_script_needs() {
    let queue = format!("{CASES}/../verdicts/queue.says.sql");
    let without_key = "CREATE TABLE t (n int); INSERT INTO t VALUES (0);\n-- worker A, B\nUPDATE t SET n = n + 1;";
    let unproved =
        folder_with("needs-server", &[("t.sql", without_key)]).join("t.sql").display().to_string();
    for (file, expected) in [(&queue, 2), (&unproved, 4)] {
        for command in ["check", "explore"] {
            for lang in ["en", "zh"] {
                let (status, out, _) = fencelab(&[command, file, "--lang", lang], "");
                assert_eq!(status, Some(expected), "{out}");
                assert_eq!(
                    out.matches(&format!("fencelab {command} {file} --on ")).count(),
                    1,
                    "{out}"
                );
            }
        }
    }

    let (_, out, _) = fencelab(&["check", &queue, "--json"], "");
    let first = &serde_json::from_str::<Value>(&out).expect("it's JSON")["messages"][0];
    assert!(first["says"].as_str().is_some_and(|says| says.contains("`--on`")), "{out}");

    let (_, out, _) = fencelab(&["check", "-"], &text("price.broken").replace("WHERE", "WHER"));
    assert!(!out.contains("--on"), "a typo is wrong on a server, too: {out}");
}

#[test]
fn a_misspelt_worker_fails_a_check_and_changes_no_grade() {
    let one = fs::read_to_string(format!("{CASES}/../verdicts/misspelt-worker.refused.sql"))
        .expect("it's a case");
    let all = one.replace("worker", "wroker");
    for script in [&one, &all] {
        let files = folder_with("misspelt-worker", &[("stock.sql", script)]).display().to_string();
        for (command, path) in [("check", &*files), ("check", "-"), ("explore", "-")] {
            let (status, out, _) = fencelab(&[command, path, "--lang", "en"], script);
            assert!(status == Some(2) && out.contains("almost `-- worker`"), "{out}");
        }
    }

    let exercise = text("price.broken").replace("UPDATE", "-- wroker C\nUPDATE");
    let files = folder_with("misspelt-exercise", &[("price.sql", &exercise)]).display().to_string();
    let (_, out, err) =
        fencelab(&["grade", &format!("{files}/price.sql"), &case("price-fence.safe")], "");
    assert!(out.contains(",pass,"), "{out}{err}");
}

#[test]
fn grade_takes_no_server() {
    let (status, _, err) =
        fencelab(&["grade", "sql-price", "-", "--on", "mysql://127.0.0.1:1"], "");
    assert_eq!(status, Some(2));
    assert!(err.contains("unexpected argument '--on'"), "{err}");
}

#[test]
fn deny_deadlock_is_for_sql_scripts_only() {
    let deny = ["--deny", "deadlock", "--lang", "en"];
    let timeline = "lease 10s\n0s A acquire\n1s A write 1\n";
    let (status, _, err) = fencelab(&[&["explore", "-"], &deny[..]].concat(), timeline);
    assert_eq!(status, Some(2));
    assert!(err.contains("--deny is only for SQL scripts"), "{err}");
    let crossed = "CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0), (2, 0);
        -- worker A
        BEGIN; UPDATE t SET n = n + 1 WHERE id = 1; UPDATE t SET n = n + 1 WHERE id = 2; COMMIT;
        -- worker B
        BEGIN; UPDATE t SET n = n + 1 WHERE id = 2; UPDATE t SET n = n + 1 WHERE id = 1; COMMIT;";
    assert_eq!(fencelab(&["explore", "-"], crossed).0, Some(0));
    let (status, out, _) = fencelab(&[&["explore", "-"], &deny[..]].concat(), crossed);
    assert_eq!(status, Some(4), "only a server can try a deadlock: {out}");
}
