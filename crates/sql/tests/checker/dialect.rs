//! Which mistakes send the reader to a server.

use crate::{PRICE, checked};
use fencelab::wording::Lang;
use fencelab_sql::{Mistake, Settings, json};

fn mistake_in(script: &str) -> Mistake {
    checked(PRICE, Some(script), Settings::default()).expect_err(script)
}

/// The scripts that aren't classed like this.
fn misjudged(scripts: &[&'static str], is_dialect: bool) -> Vec<&'static str> {
    let mut wrong = scripts.to_vec();
    wrong.retain(|script| mistake_in(script).all().any(Mistake::is_dialect) != is_dialect);
    wrong
}

#[test]
fn what_a_server_runs_is_a_dialect() {
    let scripts = [
        "UPDATE product SET price = :price WHERE now() IS NOT NULL",
        "SELECT price AS old FROM product FOR UPDATE SKIP LOCKED",
        "SELECT price AS old FROM product p FOR UPDATE OF p",
        "UPDATE product SET price = :price::int",
        "UPDATE product p SET price = :price WHERE p.id = :id",
        "UPDATE product JOIN product b ON b.id = 8 SET product.price = b.price",
        "UPDATE product SET product.price = :price",
        "UPDATE product SET price = :price LIMIT 1",
        "UPDATE product SET price = :price ORDER BY id LIMIT 1",
        "UPDATE product SET price = DEFAULT",
        "UPDATE product SET price = price DIV 2",
        "UPDATE product SET price = :price WHERE price <=> 100",
        "UPDATE product SET price = :price WHERE id = ANY (SELECT 7)",
        "UPDATE product SET price = :price WHERE xmax = 0",
        "UPDATE public.product SET price = :price",
        "DELETE FROM product p WHERE p.id = :id",
        "DELETE p FROM product p WHERE p.id = :id",
        "DELETE FROM product USING product b WHERE b.id = 8",
        "INSERT INTO product SET id = 9, price = :price",
        "INSERT INTO product VALUES (9, 1) ON DUPLICATE KEY UPDATE price = 2",
        "SELECT DISTINCT ON (price) price AS old FROM product",
        "SELECT 1 FROM product WHERE '2024-01-01' < '2024-01-02' - INTERVAL 1 DAY",
        "SELECT 1 FROM product WHERE TIMESTAMPDIFF(SECOND, price, price) > 30",
        "SELECT 1 FROM product WHERE 'a' ~ 'b'",
        "SELECT pg_advisory_xact_lock(1)",
        "SELECT concat_ws(',', 1, 2)",
        "SELECT GET_LOCK('price', 1)",
        "WITH old AS (UPDATE product SET price = 1 RETURNING 1) SELECT 1 FROM old",
        "BEGIN ISOLATION LEVEL SERIALIZABLE; UPDATE product SET price = :price; COMMIT",
        "LOCK TABLE product; UPDATE product SET price = :price",
        "CREATE SEQUENCE tokens; UPDATE product SET price = :price",
        "CREATE TABLE public.log (id int); UPDATE product SET price = :price",
        "ALTER TABLE product ALTER COLUMN price SET NOT NULL; UPDATE product SET price = :price",
    ];
    assert_eq!(misjudged(&scripts, true), [""; 0]);
}

#[test]
fn a_typo_is_no_dialect() {
    let scripts = [
        "UPDAT product SET price = :price",
        "UPDATE product SETT price = :price",
        "UPDATE product SET price = :price WHER id = :id",
        "UPDATE product AS p SET price = :price WHER id = :id",
        "UPDATE product SET price = :price, WHERE id = :id",
        "UPDATE product SET price = (:price WHERE id = :id",
        "UPDATE product SET price =",
        "UPDATE product SET prise = :price",
        "UPDATE product SET price = day",
        "UPDATE produkt SET price = :price",
        "UPDATE product SET price = COALESE(:price, 0)",
        "SELECT cuont(*) FROM product",
        "UPDATE product SET price = 1\nUPDATE product SET price = 2",
        "UPDATE product SET price = 'open",
        "DELETE FROM product WHER id = :id",
        "DELETE product WHERE id = :id",
        "INSERT INTO product VALUES (9)",
        "SELECT price FORM product",
        "BEGIN UPDATE product SET price = :price; COMMIT",
        "CREATE TABEL log (id int); UPDATE product SET price = :price",
        "ALTER TABLE product ADD price int; UPDATE product SET price = :price",
    ];
    assert_eq!(misjudged(&scripts, false), [""; 0]);
}

#[test]
fn what_no_check_on_a_server_takes_is_no_dialect() {
    let scripts = [
        "UPDATE product SET price = ?",
        "UPDATE product SET price = typeof(1)",
        "UPDATE product SET price = unixepoch()",
        "SELECT name FROM sqlite_master",
        "PRAGMA foreign_keys = 0; UPDATE product SET price = :price",
        "UPDATE product SET price = :price; ROLLBACK",
        "CREATE DATABASE shop; UPDATE product SET price = :price",
    ];
    assert_eq!(misjudged(&scripts, false), [""; 0]);
}

#[test]
fn json_says_it_last_for_each_mistake() {
    let mistake = mistake_in("SELECT now();\nUPDATE product SET prise = 1");
    let json = json::unreadable(&mistake, Lang::En);
    let lines: Vec<_> = json.lines().map(str::trim).collect();
    let ends = lines.windows(2).filter(|pair| pair[0].starts_with("\"dialect\""));
    let expected = [["\"dialect\": true", "},"], ["\"dialect\": false", "}"]];
    assert_eq!(ends.collect::<Vec<_>>(), expected);
}

#[test]
fn each_case_for_a_server_leads_to_one() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/cases/servers");
    for entry in std::fs::read_dir(folder).expect(folder) {
        let path = entry.expect(folder).path();
        let text = std::fs::read_to_string(path).expect("a case is text");
        match checked(&text, None, Settings::default()) {
            Ok(report) => assert!(report.doubt.is_some(), "{text}"),
            Err(mistake) => assert!(mistake.all().any(Mistake::is_dialect), "{text}"),
        }
    }
}
