//! An author's claims and beliefs, starting from the manual's example.

use super::{built, problems_of, put, scratch};
use serde_json::Value;
use std::{
    fs,
    path::{Path, PathBuf},
};

const HEAD: &str =
    "title = 't'\ndescription = 'd'\ntimelines.renewed = 'renewed.tl'\n[[quiz]]\nid = 'check'\n";
const PROOF: &str = "proof = \"renewed.tl\"\nproperty = \"acknowledged-write-lost\"";

const STOCK: &str = "CREATE TABLE stock (id int PRIMARY KEY, n int NOT NULL);\nINSERT INTO stock VALUES (7, 1);\n\
    -- no lock\n-- worker A\n-- worker B\nUPDATE stock SET n = n - 1 WHERE id = 7 AND n >= 1;\n\
    -- never\nSELECT n FROM stock WHERE n < 0;\n";
const DELETE: &str = "lock L lease 10s\nworker A, B:\n  acquire\n  release unchecked\n";

/// The manual's timeline, question, fix and belief.
pub(super) fn manual() -> [String; 4] {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/claims.md");
    let text = fs::read_to_string(file).expect("the manual");
    let blocks = text.split("```").skip(1).step_by(2);
    let blocks: Vec<_> = blocks.map(|block| block.trim_start_matches("toml").to_owned()).collect();
    blocks.try_into().expect("four blocks")
}

fn lessons(name: &str, changes: &[(&str, &str)]) -> PathBuf {
    let [timeline, mut question, ..] = manual();
    for (piece, by) in changes {
        assert!(question.contains(piece), "{piece}");
        question = question.replace(piece, by);
    }
    let folder = scratch(name);
    for (file, text) in [
        ("lesson.toml", format!("{HEAD}{question}")),
        ("en.md", "## Why not renew? {#why}\n\n{{quiz check}}\n".to_owned()),
        ("typo.tl", "lock L\n0s A frobnicate\n".to_owned()),
        ("renewed.tl", timeline),
        ("stock.sql", STOCK.to_owned()),
        ("oversold.sql", STOCK.replace(" AND n >= 1", "")),
        ("blind.sql", format!("{STOCK}-- result\nSELECT id FROM stock;\n")),
        ("counted.sql", STOCK.replace("UPDATE", "SELECT count(*) AS n FROM stock;\nUPDATE")),
        ("timeout.sql", STOCK.replace("-- never", "-- ends the job\n-- never")),
        ("misspelt.sql", STOCK.replace("-- never", "-- wroker C\n-- never")),
        ("delete.tl", DELETE.to_owned()),
    ] {
        put(&folder.join("lessons/01-first").join(file), text);
    }
    folder
}

fn problems(name: &str, changes: &[(&str, &str)]) -> String {
    problems_of(lessons(name, changes))
}

#[test]
fn every_order_of_the_proof_decides_the_key() {
    for (file, is_true) in [("renewed.tl", false), ("stock.sql", true), ("oversold.sql", false)] {
        let proof = format!("proof = '{file}'\n");
        for (verdict, agrees) in [("\"yes\"", true), ("\"no\"", false)] {
            let found = problems("key", &[(PROOF, &proof), ("\"no\"", verdict)]);
            if agrees == is_true {
                assert_eq!(found, "", "{proof}");
            } else {
                let error =
                    "lesson.toml:32 (just-renewed/late): the option that's marked as right says";
                assert!(found.contains(error), "{proof}: {found}");
                assert_eq!(found.contains("\n    "), !is_true, "its order: {found}");
            }
        }
    }
}

#[test]
fn a_mistake_in_a_claim_is_named() {
    for (piece, by, error) in [
        (PROOF, "proof = 'counted.sql'", "neither finds harm nor rules it out"),
        (PROOF, "proof = 'timeout.sql'", "timeout.sql:7: The comment on line 7 had no effect"),
        ("renewed.tl", "typo.tl", "typo.tl:2"),
        ("renewed.tl", "stock.sql", "take out `property`"),
        ("acknowledged-write-lost", "lost", "(just-renewed/property): there is no `lost`"),
        ("property =", "faults = ['reply-lost']\nproperty =", "has to be a program"),
        (PROOF, "proof = 'blind.sql'", "result never changes"),
        ("kind = \"claim\"", "", "add `kind = \"claim\"`"),
        ("says =", "# says =", "kind claim needs `says`"),
        ("\"yes\"", "\"maybe\"", "(just-renewed/fresh): does this choice agree"),
        ("right = true", "", "mark exactly one"),
        ("right = true", "right = true\nbelief = 'uuid'", "this is the right answer"),
        ("belief = \"renew-first\"", "belief = 'other'", "there is no belief `other`"),
        ("figure = \"renewed\"", "figure = 'other'", "there is no figure `01-first/other`"),
    ] {
        let found = problems("mistake", &[(piece, by)]);
        assert!(found.contains(error), "{error}: {found}");
    }
}

#[test]
fn a_proof_with_a_misspelt_comment_is_unproved_and_still_builds() {
    let changes = [(PROOF, "proof = 'misspelt.sql'\n"), ("\"no\"", "\"yes\"")];
    let folder = lessons("misspelt", &changes);
    assert!(built(&folder)["en/01-first/quiz-check.json"].contains("late"));
    let found = problems("misspelt", &changes);
    assert!(found.contains("misspelt.sql:7: this comment is almost `-- worker`"), "{found}");
}

fn quiz_data(folder: &Path) -> Value {
    serde_json::from_str(&built(folder)["en/01-first/quiz-check.json"]).expect("JSON")
}

#[test]
fn the_page_has_the_claim_but_no_picture() {
    let site = built(&lessons("page", &[]));
    for page in ["en/01-first/index.html", "en/embed/01-first/just-renewed/index.html"] {
        let (_, rest) = site[page].split_once("data-item=\"just-renewed\"").expect("the question");
        let (form, _) = rest.split_once("</form>").expect("its end");
        for part in
            ["pseudocode", "just renewed, so this never", "<b>Yes. </b>", "data-kind=\"choice\""]
        {
            assert!(form.contains(part), "{part}: {form}");
        }
        assert!(!form.contains("<svg") && !form.contains("A pause fits"), "{form}");
    }
}

#[test]
fn a_borrowed_belief_brings_its_picture_but_no_dead_link() {
    let data = quiz_data(&lessons("borrowed", &[("write.\"\nfigure = \"renewed\"", "write.\"")]));
    let belief = &data["beliefs"]["renew-first"];
    let figure = &data["figures"][belief["figure"].as_str().expect("a name")];
    assert!(figure["timeline"].as_str().expect("a timeline").contains("\"ask\":\"\""));
    assert!(belief["section"].is_null());
}

#[test]
fn an_own_belief_comes_first_and_can_list_its_options() {
    let folder = lessons("own", &[("belief = \"renew-first\"\n", "")]);
    let [.., belief] = manual();
    let more = "stated_by = ['just-renewed/fresh']\nexplained_in = '01-first#why'\n";
    put(&folder.join("lessons/misconceptions.toml"), belief + more);

    let data = quiz_data(&folder);
    let belief = &data["beliefs"]["renew-first"];
    assert_eq!(belief["belief"], "I've just renewed, so I'm safe");
    assert_eq!(belief["section"]["address"], "01-first/#why");
    assert_eq!(belief["section"]["title"], "Why not renew?");
    let options = data["quiz"]["items"][0]["kind"]["claim"]["options"].as_array().expect("options");
    for choice in options.iter().map(|option| &option["choice"]) {
        assert_eq!(choice["belief"] == "renew-first", choice["id"] == "fresh");
    }
}

#[test]
fn no_note_is_published_from_a_claim_or_a_belief() {
    let note = "<!-- SECRET -->";
    let noted = ["We've just", "A has ten", "Only the", "A pause fits"]
        .map(|text| (text, format!("{note}{text}")));
    let folder = lessons("notes", &noted.each_ref().map(|(text, noted)| (*text, noted.as_str())));
    let [.., belief] = manual();
    assert!(belief.contains(".\"\n"));
    put(
        &folder.join("lessons/misconceptions.toml"),
        belief.replace(".\"\n", &format!(".{note}\"\n")),
    );
    for (name, text) in built(&folder) {
        assert!(!text.contains("SECRET"), "{name}");
    }

    let found = problems("unclosed", &[("price.\"\nproof", "price. <!-- SECRET\"\nproof")]);
    assert!(found.contains("lesson.toml:17: warning: this comment never ends"), "{found}");
}

#[test]
fn without_a_figure_the_proof_is_the_picture() {
    let no_figure = ("figure = \"renewed\"\nexplain", "explain");
    let foreign = "proof = 'delete.tl'\nproperty = 'foreign-release'";
    for (proof, shown) in [(PROOF, "pause 15s"), (foreign, "release unchecked")] {
        let changes = [no_figure, (PROOF, proof)];
        assert_eq!(problems("pictured", &changes), "");
        let data = quiz_data(&lessons("pictured", &changes));
        let timeline = data["quiz"]["items"][0]["kind"]["claim"]["picture"].to_string();
        assert!(timeline.contains(shown) && !timeline.contains("worker"), "{timeline}");
    }
    let sql = problems("pictured", &[no_figure, (PROOF, "proof = 'oversold.sql'")]);
    assert!(sql.contains("no picture follows the answer"), "{sql}");
}
