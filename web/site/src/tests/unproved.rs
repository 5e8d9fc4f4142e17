//! Lessons that fail their check, but still build.

use super::{built, put, scratch};
use crate::{Author, problems};
use fencelab::wording::Lang;
use std::path::Path;

/// The messages of the problems that fail the check. None of them may stop the build.
fn unproved(folder: &Path) -> Vec<String> {
    let mut found = problems(&folder.join("lessons"), Author::Anybody);
    found.retain(|problem| !problem.is_warning());
    assert!(found.iter().all(|problem| !problem.stops_build()), "{found:?}");
    found.iter().map(|problem| problem.in_lang(Lang::En)).collect()
}

#[test]
fn a_near_miss_of_a_special_comment_stays_a_remark_in_a_challenge_and_in_a_figure() {
    let script = "CREATE TABLE item (id int PRIMARY KEY, stock int);\nINSERT INTO item VALUES (7, 2);\n\
                  -- worker A, B: id = 7\nSELECT stock FROM item WHERE id = :id;\n\
                  UPDATE item SET stock = :stock - 1 WHERE id = :id;\n-- result\nSELECT stock FROM item;";
    for (ending, meant) in [
        (" -- nevr\nSELECT id FROM item;", "-- never"),
        ("\n/* never */\nSELECT id FROM item;", "-- never"),
        ("\n-- never", "-- never"),
        ("\n-- wroker C", "-- worker"),
        (" /* worker C */", "-- worker"),
        (" -- taeks the lock", "-- takes the lock"),
    ] {
        let folder = scratch("unclear-comment");
        let level = format!(
            "title = 't'\nstory = 's'\nmust = 'm'\nexplain = 'e'\nsql = '''\n{script}{ending}\n'''\n\
             further_data = ['''\nINSERT INTO item VALUES (8, 5);\n-- worker A, B: id = 8\n\
             -- result\nSELECT stock FROM item;{ending}\n''']\n\
             [[fixes]]\ntitle = 'f'\nscript = 'UPDATE item SET stock = stock - 1 WHERE id = :id;'\n"
        );
        put(&folder.join("lessons/levels/01-sql-stock.toml"), level);
        put(&folder.join("lessons/01-first/stock.sql"), format!("{script}{ending}\n"));
        let figure = "[connections.stock]\nscripts = [{ file = 'stock.sql' }]\n";
        put(&folder.join("lessons/01-first/lesson.toml"), figure);
        put(&folder.join("lessons/01-first/en.md"), "# Stock\n\n{{sql stock}}\n");

        let found = unproved(&folder);
        assert!(found.len() == 3 && found.iter().all(|said| said.contains(meant)), "{found:?}");
        assert!(built(&folder)["en/01-first/index.html"].contains("<fencelab-connections"));
    }
}

#[test]
fn a_warning_in_a_prediction_or_an_exercise_leaves_it_in_the_lesson() {
    let folder = scratch("warned-blocks");
    let template = include_str!("../../template/en.md");
    let (prose, quiz) = template.split_once("~~~fencelab-quiz").expect("a quiz");
    let warned = quiz.replace("0s   A acquire", "always S row idle >= 0\n0s   A acquire");
    put(&folder.join("lessons/01-first/en.md"), format!("{prose}~~~fencelab-quiz{warned}"));

    assert_eq!(unproved(&folder).len(), 2);
    let site = built(&folder);
    for id in ["predict", "break"] {
        assert!(site["en/01-first/index.html"].contains(&format!("data-item=\"{id}\"")));
    }
}

#[test]
fn a_fix_that_is_not_proved_loses_the_figure_that_its_author_has_named() {
    let folder = scratch("named-figure");
    let story = "lock L lease 10s\nstore S accepts any\n0s A acquire\n1s A pause 15s\n2s A write \"a\"\n\
                 11s B acquire\n12s B write \"b\"\n";
    let lesson = "[timelines]\nfixed = 'fixed.tl'\n[[quiz]]\nid = 'q'\n[[quiz.items]]\nid = 'c'\nkind = 'claim'\n\
                  stem = 's'\nsays = 'Never.'\nproof = 'late.tl'\nchoices = [\
                  { id = 'a', text = 'a', verdict = 'no', right = true }, { id = 'b', text = 'b', verdict = 'yes' }]\n\
                  [quiz.items.fix]\ncode = 'fix()'\npromise = 'It holds.'\nproof = 'fixed.tl'\nfigure = 'fixed'\n";
    for (name, text) in [
        ("lesson.toml", lesson),
        ("late.tl", story),
        ("fixed.tl", &story.replace("2s A write \"a\"\n", "")),
        ("en.md", "# Late\n\n{{quiz q}}\n"),
    ] {
        put(&folder.join("lessons/01-first").join(name), text);
    }

    assert_eq!(unproved(&folder).len(), 1);
    let data: serde_json::Value =
        serde_json::from_str(&built(&folder)["en/01-first/quiz-q.json"]).expect("JSON");
    let fix = &data["quiz"]["items"][0]["kind"]["claim"]["fix"];
    assert!(fix["promise"] == "It holds." && fix["figure"].is_null() && fix["picture"].is_null());
}
