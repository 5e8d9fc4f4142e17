//! An author's fix of a wrong claim, starting from the manual's example.

use super::{built, claims::manual, problems_of, put, scratch};
use serde_json::Value;
use std::{
    fs,
    path::{Path, PathBuf},
};

const HEAD: &str = "title = 't'\ndescription = 'd'\n\
    timelines = { renewed = 'renewed.tl', fenced = 'fenced.tl', lucky = 'lucky.tl' }\n[[quiz]]\nid = 'check'\n";
const PROOF: &str = "proof = \"fenced.tl\"";
const SAVE: &str =
    "# number: higher for each holder\n    # 0 rows: stop.\n    save(price, lock.number)  # fenced";

const LEADER: &str = "lock L\nstore S accepts any\n\
    worker A:\n  acquire\n  write \"90\" operation 1\n  write \"85\" operation 2\n\
    worker B:\n  acquire\n  write \"95\" operation 1\n  write \"99\" operation 2\n";
const MAIL: &str = "store Runs accepts absent\nstore S = 0\nworker A, B:\n  write \"day\" to Runs\n  if rejected: stop\n  write +1 to S\n";
const PRICE: &str = "CREATE TABLE product (id int PRIMARY KEY, price int, fence int NOT NULL);\n\
    INSERT INTO product VALUES (7, 100, 0);\n-- worker A: price = 90\n-- worker B: price = 95\n\
    UPDATE product SET price = :price WHERE id = 7;\n-- result\nSELECT id, price FROM product;\n";
/// Without C, A and B keep this goal, although B repeats A's job.
const BILLS: &str = "store S = 0 accepts any\nworker A, B:\n  write +1 key \"a\"\nworker C:\n  write +10 key \"c\"\nalways S <= 11\n";
/// B repeats A's request, but C is another customer.
const ORDERS: &str = "CREATE TABLE orders (request int, item int);\n-- no lock\n\
    -- worker A, B: request = 1\n-- worker C: request = 2\nINSERT INTO orders VALUES (:request, 7);\n\
    -- never\nSELECT request FROM orders GROUP BY request HAVING count(*) > 1;\n";
const FENCED: &str =
    "UPDATE product SET price = :price, fence = :token WHERE id = 7 AND fence < :token;";

fn proofs(timeline: &str) -> Vec<(&'static str, String)> {
    let fenced = timeline.replace("any", "token > seen");
    let with_script =
        |script: &str| PRICE.replace("UPDATE product SET price = :price WHERE id = 7;", script);
    let raise = "UPDATE product SET fence = :token WHERE id = 7 AND fence < :token;";
    let goal = "always S <= 1\n";
    vec![
        ("renewed.tl", timeline.to_owned()),
        ("lucky.tl", timeline.replace("pause 15s", "pause 1s drag")),
        ("fenced.tl", fenced),
        ("leader.tl", LEADER.to_owned()),
        ("leader-numbered.tl", LEADER.replace("any", "token + operation > seen")),
        ("mail.tl", MAIL.replace("  if rejected: stop\n", "")),
        ("mail-once.tl", format!("{MAIL}{goal}")),
        ("bills.tl", BILLS.to_owned()),
        ("bills-once.tl", BILLS.replace("any", "key once")),
        ("orders.sql", ORDERS.to_owned()),
        ("by-request.sql", ORDERS.replace("request int", "request int UNIQUE")),
        ("by-item.sql", ORDERS.replace("item int", "item int UNIQUE")),
        ("price.sql", PRICE.to_owned()),
        ("raised-equal.sql", with_script(&format!("{raise}\n{}", FENCED.replace('<', "=")))),
        ("fenced.sql", with_script(FENCED)),
        ("renamed.sql", with_script(FENCED).replace("worker B", "worker C")),
        ("raised.sql", with_script(&format!("{raise}\n{FENCED} -- 0 rows is fine"))),
        ("twice.sql", with_script(&format!("{FENCED}\n{FENCED}"))),
        ("other.sql", with_script(FENCED).replace("SELECT id, price", "SELECT price")),
    ]
}

/// Changes only the fix.
fn lessons(name: &str, changes: &[(&str, &str)]) -> PathBuf {
    let [timeline, question, mut fix, _] = manual();
    for (piece, by) in changes {
        assert!(fix.contains(piece), "{piece}");
        fix = fix.replace(piece, by);
    }
    let folder = scratch(name);
    let lesson = folder.join("lessons/01-first");
    put(&lesson.join("lesson.toml"), format!("{HEAD}{question}{fix}"));
    put(&lesson.join("en.md"), "{{quiz check}}\n");
    for (file, text) in proofs(&timeline) {
        put(&lesson.join(file), text);
    }
    folder
}

fn problems(name: &str, changes: &[(&str, &str)]) -> String {
    problems_of(lessons(name, changes))
}

fn proved_by(with: &str, without: &str) -> String {
    format!("proof = '{with}'\nwithout = '{without}'")
}

#[test]
fn a_timeline_a_program_or_a_script_proves_a_fix() {
    assert_eq!(problems("fix", &[]), "");
    for (with, without) in [
        ("leader-numbered.tl", "leader.tl"),
        ("mail-once.tl", "mail.tl"),
        ("fenced.sql", "price.sql"),
        ("by-request.sql", "orders.sql"),
        ("bills-once.tl", "bills.tl"),
    ] {
        assert_eq!(problems("fix", &[(PROOF, &proved_by(with, without))]), "", "{with}");
    }
    assert_eq!(
        problems("fix", &[(PROOF, &proved_by("fenced.sql", "price.sql")), (SAVE, FENCED)]),
        ""
    );
}

#[test]
fn a_fix_that_fails_one_of_the_three_checks_is_an_error_with_its_line() {
    let breaks = "lesson.toml:46 (just-renewed/fix/proof): this fix isn't enough";
    let needless = "lesson.toml:47 (just-renewed/fix/without): this holds without the fix";
    let stops = "Even when they take turns,";
    for (with, without, error) in [
        ("renewed.tl", "renewed.tl", breaks.to_owned()),
        ("price.sql", "price.sql", breaks.to_owned()),
        ("fenced.tl", "fenced.tl", needless.to_owned()),
        ("fenced.sql", "fenced.sql", needless.to_owned()),
        ("by-item.sql", "orders.sql", format!("{stops} a write of C is rejected")),
        ("twice.sql", "price.sql", format!("{stops} a write of A is rejected")),
        ("raised.sql", "price.sql", format!("{stops} `price` ends as “100” instead of “95”")),
        ("renamed.sql", "price.sql", "Worker B is missing".to_owned()),
    ] {
        let found = problems("wrong-fix", &[(PROOF, &proved_by(with, without))]);
        assert!(found.contains(&error), "{with}: {found}");
    }
}

#[test]
fn a_mistake_in_a_fix_is_named() {
    let sql = proved_by("fenced.sql", "price.sql");
    let raised = proved_by("raised-equal.sql", "price.sql");
    let equal = FENCED.replace('<', "=");
    let other_statement = FENCED.replace('<', "<=");
    for (changes, error) in [
        (vec![(PROOF, "proof = 'fenced.sql'")], "don't check the same promise"),
        (
            vec![(PROOF, "proof = 'other.sql'\nwithout = 'price.sql'")],
            "don't check the same promise",
        ),
        (
            vec![(PROOF, &raised), (SAVE, &equal)],
            "also has this statement, but the listing doesn't",
        ),
        (vec![(PROOF, &sql), (SAVE, &other_statement)], "fenced.sql doesn't run it"),
        (vec![(SAVE, FENCED)], "warning: readers will copy this statement"),
        (vec![(SAVE, "save(price)   # a plain UPDATE")], "this is the claim's own listing"),
        (vec![("figure = \"fenced\"", "figure = 'renewed'")], "this figure breaks the promise"),
        (vec![("figure = \"fenced\"", "figure = 'lucky'")], "once its slider is dragged"),
        (vec![("figure = \"fenced\"", "figure = 'other'")], "there is no figure `01-first/other`"),
        (vec![("limit =", "link = 'nowhere/'\nlimit =")], "leads nowhere"),
        (vec![("promise =", "# promise =")], "promise"),
    ] {
        let found = problems("fix-mistake", &changes);
        assert!(found.contains(error), "{error}: {found}");
    }
}

#[test]
fn a_right_claim_has_no_fix() {
    let folder = lessons("right-fix", &[]);
    let file = folder.join("lessons/01-first/lesson.toml");
    let text = fs::read_to_string(&file).expect("it's there");
    put(&file, text.replace("\"no\"", "\"yes\"").replace("proof = \"renewed.tl\"", PROOF));
    assert!(problems_of(folder).contains("the colleague is right, so there's nothing to fix"));
}

fn fix_on_page(folder: &Path) -> (Value, Value) {
    let data: Value =
        serde_json::from_str(&built(folder)["en/01-first/quiz-check.json"]).expect("JSON");
    (data["quiz"]["items"][0]["kind"]["claim"]["fix"].clone(), data["figures"].clone())
}

#[test]
fn the_page_gets_the_changed_lines_both_pictures_and_no_dead_link() {
    let (fix, figures) =
        fix_on_page(&lessons("fix-page", &[("limit =", "link = 'field/'\nlimit =")]));
    let patch = " if lock.renew():  # only if still ours\n-    save(price)   # a plain UPDATE\n\
        +    # number: higher for each holder\n+    # 0 rows: stop.\n+    save(price, lock.number)  # fenced\n";
    assert_eq!(fix["patch"], patch);
    assert!(fix["link"].is_null());
    assert_eq!(figures["01-first/renewed"]["fails"], true);
    assert_eq!(figures["01-first/fenced"]["fails"], false);
}
