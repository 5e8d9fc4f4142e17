//! The scripts that "Check my SQL" offers to start from.

use fencelab::{pick, wording::Lang};
use fencelab_playground::{LabPage, ShelfEntry};

const WITHDRAWAL: &str = "\
CREATE TABLE account (
  id int PRIMARY KEY,
  balance int);
INSERT INTO account
  VALUES (7, 100), (8, 500);

-- worker A: id = 7, amount = 30
-- worker B: id = 7, amount = 50
SELECT balance FROM account
  WHERE id = :id
  AND balance >= :amount;
UPDATE account
  SET balance = :balance - :amount
  WHERE id = :id;
";

const FENCED_WRITE: &str = "\
CREATE TABLE product (
  id int PRIMARY KEY,
  price int,
  fence bigint NOT NULL);
INSERT INTO product
  VALUES (7, 100, 0), (8, 500, 0);

-- worker A: id = 7, price = 90
-- worker B: id = 7, price = 95
UPDATE product
  SET price = :price,
    fence = :token
  WHERE id = :id
  AND fence < :token;
";

const LOCK_IN_TABLE: &str = "\
CREATE TABLE job_lock (
  id int PRIMARY KEY,
  owner varchar(20));
CREATE TABLE report (author text);
INSERT INTO job_lock
  VALUES (1, NULL), (2, NULL);

-- no lock
-- worker A: me = 'a'
-- worker B: me = 'b'
SELECT id FROM job_lock
  WHERE id = 1 AND owner IS NULL;
UPDATE job_lock SET owner = :me
  WHERE id = 1;
INSERT INTO report VALUES (:me);
";

const LEASE_IN_TABLE: &str = "\
CREATE TABLE lease (
  id int PRIMARY KEY,
  token bigint NOT NULL,
  expires_at bigint NOT NULL);
CREATE TABLE product (
  id int PRIMARY KEY,
  price int,
  fence bigint NOT NULL);
INSERT INTO lease VALUES (1, 0, 0);
INSERT INTO product
  VALUES (7, 100, 0), (8, 500, 0);

-- worker A: price = 90
-- worker B: price = 95
UPDATE lease
  SET token = token + 1,
    expires_at = :now + 30
  WHERE id = 1
  AND expires_at < :now
RETURNING token; -- takes the lock
UPDATE product
  SET price = :price
  WHERE id = 7;

-- result
SELECT id, price FROM product;
";

/// What turns that into its fix.
const UNFENCED: &str = "SET price = :price\n  WHERE id = 7;";
const FENCED: &str =
    "SET price = :price,\n    fence = :token\n  WHERE id = 7\n  AND fence < :token;";

const JOB_QUEUE: &str = "\
CREATE TABLE mail (
  id int PRIMARY KEY,
  taken int NOT NULL,
  sends int NOT NULL);
INSERT INTO mail
  VALUES (1, 0, 0), (2, 0, 0);

-- no lock
-- worker A, B
SELECT id FROM mail
  WHERE taken = 0
  ORDER BY id LIMIT 1;
UPDATE mail SET taken = 1
  WHERE id = :id;
UPDATE mail
  SET sends = sends + 1
  WHERE id = :id;
";

const SKIP_LOCKED: &str = "\
CREATE TABLE mail (
  id int PRIMARY KEY,
  taken int NOT NULL,
  sends int NOT NULL);
INSERT INTO mail
  VALUES (1, 0, 0), (2, 0, 0);

-- no lock
-- worker A, B
SELECT id FROM mail
  WHERE taken = 0
  ORDER BY id LIMIT 1
  FOR UPDATE SKIP LOCKED;
UPDATE mail SET taken = 1
  WHERE id = :id;
UPDATE mail
  SET sends = sends + 1
  WHERE id = :id;
";

/// The first is on the page at first.
pub fn all(lang: Lang) -> [ShelfEntry; 7] {
    let fenced_lease = LEASE_IN_TABLE.replace(UNFENCED, FENCED);
    let samples = [
        (
            "withdrawal",
            pick!(lang, zh: "扣款", en: "Withdrawal"),
            pick!(lang, zh: "持锁时先读余额，再写回去。", en: "Read, then write it back."),
            WITHDRAWAL,
        ),
        (
            "fenced-write",
            pick!(lang, zh: "带令牌的写入", en: "Fenced write"),
            pick!(lang, zh: "这一行记着见过的最大令牌。", en: "Reject stale tokens."),
            FENCED_WRITE,
        ),
        (
            "lock-in-table",
            pick!(lang, zh: "用表当锁", en: "Lock in a table"),
            pick!(lang, zh: "抢到第1行的客户端写报表。", en: "Take row 1, then report."),
            LOCK_IN_TABLE,
        ),
        (
            "lease-in-table",
            pick!(lang, zh: "表里的租约", en: "A lease in a table"),
            pick!(lang, zh: "租约30秒，拿到的客户端改价格。", en: "Take a 30 s lease, then write."),
            LEASE_IN_TABLE,
        ),
        (
            "fenced-lease",
            pick!(lang, zh: "租约加令牌", en: "Lease with a fence"),
            pick!(lang, zh: "同样的租约，写入时比较令牌。", en: "The write checks its token."),
            &fenced_lease,
        ),
        (
            "job-queue",
            pick!(lang, zh: "任务队列", en: "Job queue"),
            pick!(lang, zh: "各领一封邮件，再发出去。", en: "Claim a mail, and send it."),
            JOB_QUEUE,
        ),
        (
            "skip-locked",
            "SKIP LOCKED",
            pick!(lang, zh: "领取时跳过被锁住的行。", en: "Claims skip locked rows."),
            SKIP_LOCKED,
        ),
    ];
    samples.map(|(id, title, about, script)| ShelfEntry {
        page: LabPage::Sql,
        anchor: format!("start=sql/{id}"),
        title: title.to_owned(),
        note: about.to_owned(),
        also: format!("SQL {script}"),
        text: format!("-- {about}\n{script}"),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use fencelab::explore::Answer;
    use fencelab_sql::{Exercise, Mistake, Report, Settings, Sqlite, check, wording};

    fn checked(text: &str) -> Result<Report, Mistake> {
        check(&mut Sqlite::new()?, &Exercise::read(text), None, Settings::default())
    }

    #[track_caller]
    fn assert_answer(text: &str, answer: Answer) {
        let report = checked(text).expect(text);
        assert_eq!(report.answer, answer, "{text}{}", wording::answer(&report, Lang::En));
    }

    #[test]
    fn two_are_safe_four_are_broken_and_one_needs_a_server() {
        for lang in [Lang::Zh, Lang::En] {
            let [withdrawal, fenced, lock, lease, fenced_lease, queue, skipping] = all(lang);
            assert_answer(&fenced.text, Answer::Safe);
            assert_answer(&fenced_lease.text, Answer::Safe);
            for broken in [withdrawal, lock, lease, queue] {
                assert_answer(&broken.text, Answer::Broken);
            }
            let mistake = checked(&skipping.text).expect_err("SQLite has no SKIP LOCKED");
            assert!(mistake.all().all(Mistake::is_dialect));
        }
    }

    #[test]
    fn a_condition_in_the_write_decides_each_of_them() {
        let fixes = [
            (WITHDRAWAL, "WHERE id = :id;", "WHERE id = :id AND balance = :balance;"),
            (LOCK_IN_TABLE, "WHERE id = 1;", "WHERE id = 1 AND owner IS NULL;"),
            (JOB_QUEUE, "WHERE id = :id;", "WHERE id = :id AND taken = 0;"),
        ];
        for (script, condition, fixed) in fixes {
            assert_answer(&script.replacen(condition, fixed, 1), Answer::Safe);
        }
        assert_answer(&FENCED_WRITE.replace("AND fence < :token", ""), Answer::Broken);
    }
}
