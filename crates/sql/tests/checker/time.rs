//! `:now`, long pauses, and a statement that takes the lock.

use crate::{PRICE, assert_safe, checked, explored, graded, says};
use fencelab::{explore::Answer, wording::Lang};
use fencelab_sql::{Report, Settings, json, wording};

const UNFENCED: &str = include_str!("../../../../tests/cases/leases/now.broken.sql");
const FENCED: &str = include_str!("../../../../tests/cases/leases/now-fenced.safe.sql");
const RELEASE: &str =
    "UPDATE lease SET expires_at = 0 WHERE id = 1 AND epoch = :epoch; -- 0 rows is fine";

/// At most one reminder in an hour.
const REMINDER: &str = "CREATE TABLE user (id int PRIMARY KEY, reminded_at bigint, mails int);
INSERT INTO user VALUES (1, 0, 0);
-- no lock
-- worker A, B
SELECT id FROM user WHERE id = 1 AND reminded_at < :now - 3600;
UPDATE user SET reminded_at = :now, mails = mails + 1 WHERE id = 1;";

fn verdict(report: &Report) -> String {
    wording::summary(report, Lang::En).verdict
}

#[test]
fn the_verdict_names_the_shortest_pause() {
    for (lease, comparison, pause) in [
        ("30", "<", "30 s"),
        ("30", "<=", "30 s"),
        ("7", "<", "7 s"),
        ("0", "<", "0 s"),
        ("90", "<", "90 s"),
        ("300", "<", "5 min"),
        ("3600", "<", "1 h"),
        ("86400", "<", "24 h"),
        ("30 * 86400", "<", "30 days"),
    ] {
        let text = UNFENCED
            .replace("+ 30", &format!("+ {lease}"))
            .replace("< :now", &format!("{comparison} :now"));
        let report = explored(&text);
        assert_eq!(
            verdict(&report),
            format!("It can go wrong if A is paused for more than {pause}.")
        );
        assert!(report.needs_long_pause);
    }
}

#[test]
fn the_late_write_is_blamed_and_not_the_release() {
    let report = explored(UNFENCED);
    assert!(says(&report).contains("A's write on line 9 still gets through"), "{}", says(&report));
    assert!(wording::answer(&report, Lang::Zh).starts_with("如果A暂停超过30秒，就可能出错。"));
    let json: serde_json::Value =
        serde_json::from_str(&json::report(&report, Lang::En)).expect("it's JSON");
    let pause = &json["example"]["events"][2];
    assert_eq!(
        (&pause["kind"], &pause["worker"], &pause["moreThanMs"]),
        (&"paused".into(), &"A".into(), &30_000.into())
    );
}

#[test]
fn a_fence_makes_it_safe_also_with_a_fault_or_a_third_worker() {
    assert!(verdict(&explored(FENCED)).starts_with("Safe with up to 2 long pauses"));
    let crash = Settings::default().with_one_fault(&["crash".to_owned()]).expect("it's a kind");
    assert_safe(&checked(FENCED, None, crash).expect("it runs"));
    assert_safe(&explored(&FENCED.replace("-- worker B", "-- worker C: price = 99\n-- worker B")));
}

#[test]
fn four_workers_with_a_lease_stay_within_the_limits() {
    let more = "-- worker C: price = 1\n-- worker D: price = 2\n-- worker B";
    assert_safe(&explored(&FENCED.replace("-- worker B", more)));
}

#[test]
fn a_lease_that_is_never_given_back_excuses_no_lost_write() {
    assert_eq!(explored(&UNFENCED.replace(RELEASE, "")).answer, Answer::Broken);
    assert_safe(&explored(&FENCED.replace(RELEASE, "")));
    // A is rejected there, and its retry writes the same price again.
    let strict = explored(&UNFENCED.replace(" -- 0 rows is fine", ""));
    assert_eq!(strict.answer, Answer::Broken);
}

#[test]
fn without_the_mark_an_unfenced_lease_is_no_pass() {
    let report = explored(&format!("-- no lock\n{}", UNFENCED.replace("-- takes the lock", "")));
    assert_eq!(report.doubt.as_ref().map(|doubt| doubt.kind.code()), Some("unmarked-lease"));
    assert!(says(&report).contains("`-- takes the lock`"), "{}", says(&report));
    let said = says(&explored(&UNFENCED.replace("-- takes the lock", "")));
    assert!(said.contains("We assumed a lock service"), "{said}");
}

#[test]
fn pauses_can_be_bounded() {
    let short = Settings { short_pauses: true, ..Settings::default() };
    let report = checked(UNFENCED, None, short).expect("it runs");
    assert!(verdict(&report).starts_with("Safe only as long as no pause outlasts a lease"));
    let capped = |length: &str| explored(&format!("-- longest pause {length}\n{UNFENCED}"));
    assert!(verdict(&capped("10s")).starts_with("Safe only as long as no pause exceeds 10 s"));
    assert!(says(&capped("10s")).contains("Nothing expires in a single pause of 10 s"));
    for length in ["10m", "1 hour", ": 31 s"] {
        assert!(verdict(&capped(length)).ends_with("more than 30 s."), "{length}");
    }
}

#[test]
fn another_deadline_does_not_hide_the_bug() {
    let (take, take_in_time) =
        ("AND expires_at < :now", "AND expires_at < :now AND :now < 1800003600");
    for cap in ["", "-- longest pause 10m\n", "-- longest pause 2h\n"] {
        let report = explored(&format!("{cap}{}", UNFENCED.replace(take, take_in_time)));
        assert!(verdict(&report).ends_with("more than 30 s."), "{cap}{}", says(&report));
    }
    assert_safe(&explored(&FENCED.replace(take, take_in_time).replace(RELEASE, "")));
    let report = explored(&FENCED.replace(take, take_in_time));
    assert_safe(&report);
    assert!(report.time.is_some_and(|time| time.deadlines.long_pauses.len() > 1));
}

#[test]
fn the_shortest_of_several_deadlines_is_named() {
    let payment = "CREATE TABLE request (id int PRIMARY KEY, done int, created_at bigint, locked_at bigint);
        CREATE TABLE charge (request int);
        INSERT INTO request VALUES (1, 0, :now, 0);
        -- no lock
        -- worker A, B
        UPDATE request SET done = 0, created_at = :now, locked_at = 0 WHERE id = 1 AND created_at < :now - 86400; -- 0 rows is fine
        UPDATE request SET locked_at = :now WHERE id = 1 AND done = 0 AND locked_at < :now - 90;
        INSERT INTO charge VALUES (1);
        UPDATE request SET done = 1 WHERE id = 1;
        -- result
        SELECT request FROM charge;";
    assert_eq!(verdict(&explored(payment)), "It can go wrong if A is paused for more than 90 s.");
    // Only the paused worker meets this one.
    let timeout = UNFENCED.replace("RETURNING epoch", "RETURNING epoch, expires_at").replace(
        "UPDATE product",
        "SELECT 1 WHERE :now < :expires_at + 3600;\nBEGIN; SELECT 1 FROM lease WHERE id = 1 AND :now < :expires_at + 3600 FOR UPDATE;\nUPDATE product",
    );
    let report = explored(&timeout.replace("WHERE id = 7;", "WHERE id = 7; COMMIT;"));
    assert!(verdict(&report).ends_with("more than 30 s."), "{}", says(&report));
    assert!(report.time.is_some_and(|time| time.deadlines.long_pauses.len() > 1));
}

#[test]
fn the_worker_with_the_old_time_is_the_one_that_was_paused() {
    let text = "CREATE TABLE lease (id int PRIMARY KEY, until bigint);
        CREATE TABLE sender (id int PRIMARY KEY, until bigint);
        INSERT INTO lease VALUES (1, 0);
        -- no lock
        -- worker A: me = 1
        -- worker B: me = 2
        BEGIN;
        UPDATE lease SET until = :now + 30 WHERE id = 1 AND until < :now;
        INSERT INTO sender VALUES (:me, :now + 30);
        COMMIT;
        -- never
        SELECT count(*) FROM sender WHERE until > :now HAVING count(*) > 1;";
    assert_eq!(verdict(&explored(text)), "It can go wrong if A is paused for more than 30 s.");
}

#[test]
fn a_worker_takes_effect_while_it_is_under_way() {
    let heartbeat = "CREATE TABLE run (id int PRIMARY KEY, state text, expires_at bigint);
        INSERT INTO run VALUES (1, 'running', :now + 60);
        -- no lock
        -- worker Heartbeat
        UPDATE run SET expires_at = :now + 60 WHERE id = 1 AND state = 'running';
        -- worker Reaper
        SELECT id FROM run WHERE id = 1 AND expires_at < :now;
        UPDATE run SET state = 'failed' WHERE id = 1;";
    assert_eq!(explored(heartbeat).answer, Answer::Broken);
    assert_safe(&explored(
        &heartbeat.replace("'failed' WHERE id = 1", "'failed' WHERE id = 1 AND expires_at < :now"),
    ));
}

#[test]
fn a_late_write_is_blamed_even_if_its_result_could_be_right() {
    let job = "CREATE TABLE job (id int PRIMARY KEY, state text, owner text, until bigint);
        INSERT INTO job VALUES (1, 'ready', NULL, 0);
        -- worker A: me = 'a', outcome = 'failed'
        -- worker B: me = 'b', outcome = 'done'
        UPDATE job SET owner = :me, until = :now * 1000 + 60000 WHERE id = 1 AND state = 'ready' AND until < :now * 1000; -- takes the lock
        UPDATE job SET state = :outcome WHERE id = 1;
        -- result
        SELECT state FROM job;";
    let said = says(&explored(job));
    assert!(
        said.contains("A's write on line 6 still gets through")
            && said.contains("`AND owner = :me`"),
        "{said}"
    );
    assert_safe(&explored(
        &job.replace(":outcome WHERE id = 1", ":outcome WHERE id = 1 AND owner = :me"),
    ));
}

#[test]
fn a_job_may_run_twice_if_that_changes_nothing() {
    let job = "CREATE TABLE job (id int PRIMARY KEY, state text, until bigint);
        CREATE TABLE sent (id int PRIMARY KEY);
        INSERT INTO job VALUES (1, 'ready', 0);
        -- worker A: outcome = 'done'
        -- worker B: outcome = 'done'
        SELECT 1 FROM job WHERE id = 1;
        UPDATE job SET until = :now + 60 WHERE id = 1 AND state = 'ready' AND until < :now; -- takes the lock
        INSERT INTO sent VALUES (1) ON CONFLICT DO NOTHING; -- 0 rows is fine
        UPDATE job SET state = :outcome WHERE id = 1;";
    let unmarked = format!("-- no lock\n{}", job.replace("-- takes the lock", ""));
    for text in [job, &unmarked] {
        assert_safe(&explored(text));
        let said = says(&explored(&text.replacen("'done'", "'failed'", 1)));
        assert!(said.starts_with("It can go wrong if A is paused for more than 60 s."), "{said}");
        assert_eq!(
            explored(&text.replace("sent (id int PRIMARY KEY)", "sent (id int)")).answer,
            Answer::Broken
        );
    }
    let said = says(&explored(&unmarked.replacen("'done'", "'failed'", 1)));
    assert!(said.contains("several workers succeed"), "{said}");
}

#[test]
fn time_that_has_not_passed_excuses_nothing() {
    let report = explored(REMINDER);
    assert_eq!((report.answer, report.needs_long_pause), (Answer::Broken, false));
    let report =
        explored(&REMINDER.replace(
            "mails + 1 WHERE id = 1",
            "mails + 1 WHERE id = 1 AND :now - reminded_at > 3600",
        ));
    assert_safe(&report);
    assert!(says(&report).contains("`user.reminded_at` counted only as NULL"), "{}", says(&report));
}

#[test]
fn a_client_can_be_paused_after_it_has_read_its_clock() {
    let checked_by_client = UNFENCED
        .replace("RETURNING epoch", "RETURNING epoch, expires_at")
        .replace("WHERE id = 7;", "WHERE id = 7 AND :now <= :expires_at;");
    let said = says(&explored(&checked_by_client));
    assert!(said.contains("Line 9 has a `:now` from before the pause"), "{said}");
}

#[test]
fn never_and_the_result_can_read_the_clock() {
    let text = "CREATE TABLE hold (who int PRIMARY KEY, until bigint);
        -- no lock
        -- worker A: me = 1
        -- worker B: me = 2
        SELECT 1 WHERE NOT EXISTS (SELECT 1 FROM hold WHERE until > :now);
        INSERT INTO hold VALUES (:me, :now + 30);
        -- never
        SELECT count(*) AS holders FROM hold WHERE until > :now HAVING count(*) > 1;";
    assert_eq!(explored(text).answer, Answer::Broken);
    assert_safe(&explored(&format!(
        "{}SELECT expires_at > :now AS held FROM lease;",
        FENCED.replace(RELEASE, "")
    )));
    let mistake =
        checked(&format!("{REMINDER}\n-- result\nSELECT * FROM user;"), None, Settings::default());
    assert!(mistake.expect_err("it has a time").message(Lang::En).contains("`reminded_at`"));
}

#[test]
fn a_request_keeps_its_own_now_and_the_answer_says_that_time_stood_still() {
    let report = explored(&UNFENCED.replace(": price", ": now = 100, price"));
    let summary = wording::summary(&report, Lang::En);
    assert!(summary.verdict.starts_with("Safe only as long as time stands still"));
    assert!(summary.points[0].says.starts_with("Time stood still: the `:now` on line 8"));
}

#[test]
fn a_returned_now_is_no_clock() {
    let report = explored(&PRICE.replace("UPDATE", "SELECT 5 AS now; SELECT :now; UPDATE"));
    assert_eq!(report.time, None);
}

#[test]
fn a_stored_remark_stays_a_remark() {
    let fenced = "ALTER TABLE product ADD fence bigint NOT NULL DEFAULT 0;
        UPDATE product SET price = :price, fence = :token WHERE id = :id AND fence < :token;";
    let remarks =
        PRICE.replace(":id;", ":id; -- takes the lock\n-- takes the lock\n-- longest pause ever");
    assert_safe(&graded(&remarks, fenced));
    let own = PRICE.replace(
        "UPDATE product SET price = :price WHERE id = :id;",
        &format!("{fenced} -- takes the lock"),
    );
    assert_safe(&explored(&own));
}

#[test]
fn beside_a_clock_an_unclear_comment_is_a_mistake() {
    for (old, new, message) in [
        ("; -- takes the lock", ";\n-- takes the lock", "which statement"),
        ("takes the lock", "take a lock", "almost `-- takes the lock`"),
        ("-- result", "-- longest pause 10\n-- result", "how long"),
        ("price = :price", "price = :token", "no lock service"),
    ] {
        let mistake =
            checked(&UNFENCED.replace(old, new), None, Settings::default()).expect_err(new);
        assert!(mistake.message(Lang::En).contains(message), "{}", mistake.message(Lang::En));
    }
}

#[test]
fn a_release_that_finds_no_row_gets_its_advice() {
    let counting = FENCED.replace("price = :price,", "price = price + 1,");
    let said = says(&explored(&counting.replace(" -- 0 rows is fine", "")));
    assert!(
        said.contains("If line 10 only gives the lock back")
            && said.contains("`-- 0 rows is fine`"),
        "{said}"
    );
    assert_safe(&explored(&counting));
}

#[test]
fn an_answer_is_graded_with_the_clock() {
    assert_safe(&graded(UNFENCED, FENCED));
    assert_eq!(graded(UNFENCED, UNFENCED).answer, Answer::Broken);
    let unmarked =
        checked(UNFENCED, Some(&FENCED.replace("-- takes the lock", "")), Settings::default());
    assert!(unmarked.expect_err("it has no mark").message(Lang::En).contains("takes the lock"));
}

#[test]
fn the_advice_leads_from_an_unused_token_to_a_safe_script() {
    let file = |write: &str| {
        format!(
            "CREATE TABLE lease (id int PRIMARY KEY, token int, ends bigint); INSERT INTO lease VALUES (1, 0, 0);
            CREATE TABLE product (id int PRIMARY KEY, price int, fence int); INSERT INTO product VALUES (7, 100, 0);
            -- worker A: price = 90
            -- worker B: price = 95
            UPDATE lease SET token = token + 1, ends = :now + 30 WHERE id = 1 AND ends < :now RETURNING token; -- takes the lock
            UPDATE product SET price = :price{write};"
        )
    };
    let said = says(&explored(&file(" WHERE id = 7")));
    assert!(said.contains("doesn't use the token that line 5 returns"), "{said}");
    let fenced = file(", fence = :token WHERE id = 7 AND fence <= :token");
    let said = says(&explored(&fenced));
    assert!(said.contains("End the file with `-- result`"), "the retry counts once more: {said}");
    assert_safe(&explored(&format!("{fenced}\n-- result\nSELECT price FROM product;")));
}
