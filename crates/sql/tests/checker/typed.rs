//! SQL as it's typed for other databases, drivers and keyboards reads like the clean text.

use crate::{COUPON, PRICE, WITHDRAW, assert_safe, explored, graded};
use fencelab_sql::{Exercise, Report, Value};

#[test]
fn spellings_of_the_fence() {
    let clean = "ALTER TABLE product ADD fence bigint NOT NULL DEFAULT 0;
UPDATE product SET price = :price, fence = :token WHERE id = :id AND fence < :token;";
    let right = graded(PRICE, clean);
    assert_safe(&right);
    for (plain, typed) in [
        (":id", "#{id}"),
        (":id", "#{id,jdbcType=INTEGER}"),
        (":id", "#{item.id}"),
        (":token", "%(token)s"),
        (":price", ":PRICE"),
        ("product", "`product`"),
        ("product", "\"product\""),
        (" < ", " &lt; "),
        (" < ", "＜"),
        (":token;", ":token"),
        (";", "；"),
        (", ", "，"),
        (":", "："),
        (" ", "\u{3000}"),
        (" ", "\u{a0}"),
        ("\n", "\r\n"),
        ("ALTER", "\u{feff}alter"),
        ("ALTER", "```sql\nALTER"),
        (" WHERE", " -- worker, it's late; don't\nWHERE"),
        (" WHERE", " /* ; ? */ WHERE"),
        ("ADD", "ADD COLUMN"),
        ("fence = :token", "fence = GREATEST(fence, LEAST(:token, 99))"),
    ] {
        // Some spellings add a line.
        let rejecting_lines = right.rejecting_lines.clone();
        let report = graded(PRICE, &clean.replace(plain, typed));
        assert_eq!(Report { rejecting_lines, ..report }, right, "{typed}");
    }
}

#[test]
fn spellings_of_a_transaction() {
    for (begin, commit) in [
        ("START TRANSACTION", "COMMIT"),
        ("begin work", "commit work"),
        ("BEGIN TRANSACTION", "END"),
    ] {
        let answer = format!(
            "{begin}; SELECT a.balance FROM account a WHERE id = :id AND balance >= :amount for\nupdate;
             UPDATE account SET balance = :balance - :amount WHERE id = :id; {commit}"
        );
        assert_safe(&graded(WITHDRAW, &answer));
    }
}

#[test]
fn insert_ignore_is_rejected_by_a_duplicate() {
    assert_safe(&graded(
        COUPON,
        "CREATE UNIQUE INDEX once ON coupon (customer); INSERT IGNORE INTO coupon VALUES (:customer)",
    ));
}

#[test]
fn ways_to_add_a_unique_key() {
    for words in [
        "ADD UNIQUE (customer)",
        "add unique(`customer`)",
        "ADD UNIQUE KEY (customer)",
        "ADD UNIQUE KEY coupon (customer) USING BTREE",
        "ADD UNIQUE INDEX once (customer)",
        "ADD CONSTRAINT once UNIQUE (customer)",
        "ADD CONSTRAINT once UNIQUE KEY (customer)",
        "ADD PRIMARY KEY (customer)",
        "ADD CONSTRAINT once PRIMARY KEY (customer)",
        "MODIFY customer int NOT NULL UNIQUE",
        "MODIFY COLUMN customer int PRIMARY KEY",
        "CHANGE customer customer int UNIQUE",
        "ADD INDEX fast (customer), ADD UNIQUE (customer)",
    ] {
        let answer = format!("ALTER TABLE coupon {words}; INSERT INTO coupon VALUES (:customer)");
        assert_safe(&graded(COUPON, &answer));
    }
    let insert = "SELECT 1 WHERE NOT EXISTS (SELECT 1 FROM coupon WHERE customer = :customer);
                  INSERT INTO coupon VALUES (:customer, :customer)";
    assert_safe(&graded(COUPON, &format!("ALTER TABLE coupon ADD copy int UNIQUE; {insert}")));
    let no_key = "ALTER TABLE coupon ADD KEY (customer); INSERT INTO coupon VALUES (:customer)";
    assert!(graded(COUPON, no_key).example.is_some());
}

#[test]
fn ways_to_add_a_check() {
    for words in ["ADD CHECK (balance >= 0)", "ADD CONSTRAINT covered CHECK (balance >= 0)"] {
        let answer = format!(
            "ALTER TABLE account {words}; UPDATE account SET balance = balance - :amount WHERE id = :id"
        );
        assert_safe(&graded(WITHDRAW, &answer));
    }
}

#[test]
fn a_column_may_default_to_the_clock() {
    for column in [
        "timestamp DEFAULT CURRENT_TIMESTAMP",
        "datetime(3) NOT NULL DEFAULT CURRENT_TIMESTAMP(3) ON UPDATE CURRENT_TIMESTAMP(3)",
        "datetime NULL DEFAULT NULL ON UPDATE CURRENT_TIMESTAMP COMMENT '更新时间'",
        "timestamp with time zone NOT NULL DEFAULT now()",
        "timestamptz DEFAULT (now())",
    ] {
        let file = format!(
            "CREATE TABLE t (id int PRIMARY KEY, n int, update_time {column});
             INSERT INTO t (id, n) VALUES (1, 0);
             -- worker A, B
             SELECT * FROM t WHERE id = 1 AND n >= 0; UPDATE t SET n = n + 1 WHERE id = 1;"
        );
        assert_safe(&explored(&file));
        let in_result = explored(&format!("{file}\n-- result\nSELECT update_time FROM t"));
        assert!(in_result.doubt.is_some(), "{column}");
    }
}

#[test]
fn strings_stay_as_they_are() {
    let text = "好，:id；? -- it''s（NOW()）";
    let report = explored(&format!(
        "CREATE TABLE t (a text, b text); INSERT INTO t VALUES ('', '');
         -- worker 甲： b = '；''); DROP TABLE t; --'
         -- worker 乙： b = 'x'
         UPDATE t SET a = '{text}', b = :b"
    ));
    let row = &report.example.expect("the last write wins").result[0].rows[0];
    assert_eq!(
        row[..],
        [Value::Text(text.replace("''", "'")), Value::Text("；'); DROP TABLE t; --".into())]
    );
}

#[test]
fn values_of_workers() {
    let exercise = Exercise::parse(
        "-- Worker A, B: n = -5，x = 1.5, s = \"Li\", z = null\n-- worker C\nSELECT 1",
    )
    .expect("it's readable");
    let values: Vec<_> =
        exercise.workers[1].values.iter().map(|(name, value)| format!("{name} {value}")).collect();
    assert_eq!(values, ["n -5", "s 'Li'", "x 1.5", "z NULL"]);
    assert_eq!(exercise.workers.len(), 3);
}

#[test]
fn a_table_as_mysql_prints_it() {
    let file = |script: &str| {
        format!(
            "CREATE TABLE `stock` (
               `id` bigint(20) unsigned NOT NULL AUTO_INCREMENT COMMENT '主键',
               `left` int(11) unsigned NOT NULL DEFAULT '0' COMMENT 'a, (b',
               `name` varchar(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci DEFAULT NULL,
               `state` enum('new','old') NOT NULL DEFAULT 'new',
               key varchar(9),
               PRIMARY KEY (`id`) USING BTREE,
               UNIQUE KEY `once` (`name`),
               KEY `by_state` (`state`)
             ) ENGINE=InnoDB AUTO_INCREMENT=5 DEFAULT CHARSET=utf8mb4 COMMENT='库存';
             ALTER TABLE stock ADD COLUMN fence bigint unsigned NOT NULL DEFAULT 0 COMMENT 'x' AFTER id;
             INSERT INTO stock (`left`, name, key) VALUES (1, 'tea', 'k');
             -- worker A, B
             {script}"
        )
    };
    let successes = |script: &str| explored(&file(script)).successes_max;
    assert_eq!(successes("UPDATE stock SET state = 'old' WHERE id = 1 AND key = 'k'"), None);
    assert_eq!(successes("UPDATE stock SET `left` = `left` - 1"), Some(1), "it's unsigned");
    assert_eq!(
        successes("INSERT INTO stock (name) SELECT 'milk' FROM DUAL"),
        Some(1),
        "it's unique"
    );
    assert_eq!(successes("INSERT INTO stock (name) VALUES ('TEA')"), Some(0), "whatever its case");
}

#[test]
fn decimals_are_exact() {
    let file = |script: &str| {
        format!(
            "CREATE TABLE account (id serial PRIMARY KEY, balance decimal(10, 2), rate numeric);
             INSERT INTO account (balance, rate) VALUES (0.30, 5);
             -- worker A: amount = 0.10
             -- worker B: amount = 0.20
             {script}"
        )
    };
    let withdrawal = explored(&file(
        "UPDATE account SET balance = balance - :amount WHERE id = 1 AND balance >= :amount",
    ));
    assert_safe(&withdrawal);
    assert_eq!(withdrawal.successes_max, None);
    let interest = explored(&file(
        "SELECT balance, rate FROM account; UPDATE account SET balance = :balance * (1 + :rate / 10)",
    ));
    let example = interest.example.expect("an update is lost");
    assert_eq!(
        [&example.result, &example.right].map(|tables| tables[0].rows[0][1].to_string()),
        ["0.45", "0.68"]
    );
}
