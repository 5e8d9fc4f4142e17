//! Predictions, several answers, exercises, tables and pictures.

use super::{assert_mistake, changed, question, read, told};
use crate::page::code_blocks;
use fencelab::wording::Lang;
use fencelab_lesson::{
    Passage,
    question::{Answer, Change, ChangeKind, Kind, Question},
    record::StoredAnswer,
};

macro_rules! block {
    ($name:literal) => {
        code_blocks(include_str!(concat!("../../../../tests/cases/blocks/", $name, ".md")))
            .remove(0)
            .text
    };
}

const CHOICE: &str = "Who?\n\n- [ ] The lock\n- [x] Nobody\n";
const LATE: &str = "lock L  lease 10s\nstore S  accepts any\n0s A acquire\n1s A pause 15s\n\
    2s A write \"a\"\n11s B acquire\n13s B write \"b\"\n";
const NOTHING_LOST: &str = "expect acknowledged-write-lost holds";

fn exercise(start: &str, goal: &str, solution: &str) -> String {
    format!(
        "Change it.\n\n```timeline\n{start}{goal}\n```\n\n```timeline solution\n{solution}```\n"
    )
}

fn change(text: &str) -> Change<String> {
    let change = match question(text).kind {
        Kind::Change(change) => Some(change),
        _ => None,
    };
    change.expect("an exercise")
}

fn ticked(ids: &str) -> Answer {
    ids.split(' ').fold(Answer::Nothing, |answer, id| answer.toggled(id))
}

fn pictures(question: &Question<String>) -> Vec<String> {
    let spans = question.formatted.iter().flat_map(|text| &text.passages).flat_map(Passage::spans);
    spans.filter_map(|span| span.picture.clone()).collect()
}

#[test]
fn a_prediction_has_a_score_and_hides_its_expectations() {
    let clean = question(&block!("predict.right"));
    assert!(clean.is_prediction() && clean.is_scored() && !clean.has_several_answers());
    assert_eq!(clean.right_answer(), Answer::Chosen("b".to_owned()));
    assert_eq!(clean.choices()[1].text, "It's accepted.");
    assert_eq!(clean.choices()[0].belief.as_deref(), Some("newest-only"));

    for typed in [
        "accepted `expect A accepted`.",
        "accepted (`expect A accepted`).",
        "accepted.`expect A accepted`",
        "accepted. `Expect A accepted`, `expect B accepted`",
    ] {
        let text = changed(&block!("predict.right"), &[("accepted. `expect A accepted`", typed)]);
        assert_eq!(question(&text).choices(), clean.choices(), "{typed}");
    }
}

#[test]
fn a_wrong_key_is_refused_in_its_line() {
    assert_mistake(&block!("predict.wrong"), "[x]", "the run doesn't meet its expectation");
    assert_mistake(&block!("several.wrong"), "B's value", "but it has no `[x]`");
    assert_mistake(&block!("exercise.wrong"), "solution", "Goal not met");
}

#[test]
fn a_slip_in_a_prediction_is_a_mistake() {
    for (piece, by, place, words) in [
        (" `expect A accepted`", "", "[x]", "ends with an expectation"),
        ("`expect A accepted`", "`expct A accepted`", "[x]", "ends with an expectation"),
        ("expect A accepted", "expect C accepted", "[x]", "expect C accepted"),
        ("expect A rejected stale", "expect L holder = Anne", "[ ]", "Anne"),
        ("It's accepted. ", "", "[x]", "this option is empty"),
        ("B acquire", "B acquire -> denied", "denied", "Expected: the lock service denies it"),
        ("B acquire", "B aquire", "aquire", "aquire"),
        ("```timeline", "```program", "```program", "not a `program`"),
        ("```timeline", "```timeline short-pauses", "```timeline", "neither `short-pauses`"),
    ] {
        assert_mistake(&changed(&block!("predict.right"), &[(piece, by)]), place, words);
    }
    let unchecked = read(&changed(&block!("predict.right"), &[("```timeline", "```text")]));
    assert!(told(&unchecked.expect("a plain question").warnings).contains("isn't checked"));
}

#[test]
fn several_answers_are_right_only_together() {
    let plain = "Which?\n\n- [x] One\n- [x] Two\n- [ ] Three {belief=uuid}\n";
    for several in [question(&block!("several.right")), question(plain)] {
        let solves = ["b a", "a", "a b c", "c"].map(|ids| several.is_solved_by(&ticked(ids)));
        assert_eq!(solves, [true, false, false, false]);
        assert!(!several.is_solved_by(&Answer::Chosen("a".to_owned())));
        assert_eq!(several.chosen(&ticked("a c")).map(|choice| choice.id.as_str()), Some("c"));

        let stored = StoredAnswer::new(&several, &ticked("c a"), false);
        assert_eq!(stored.given, "a c");
        assert_eq!(stored.answer_to(&several), Some(ticked("a c")));
    }
    assert_eq!(ticked("a a"), Answer::Nothing);
}

#[test]
fn an_exercise_gets_its_slider_from_the_solution() {
    let read = question(&block!("exercise.right"));
    assert_eq!(read.stem, "Change this story so that A overwrites B's price.");
    assert_eq!(read.explain, "Any pause that ends after B's write does it.");

    let to_break = change(&block!("exercise.right"));
    assert_eq!(to_break.kind, ChangeKind::Break);
    assert!(!to_break.timeline.contains("expect"));
    let dragged = to_break.controls.versions[0].timelines();
    assert!(dragged.iter().any(|text| to_break.grade(text).is_pass()));
}

#[test]
fn a_write_that_moves_with_its_pause_is_dragged_along() {
    let story = |pause, write| changed(LATE, &[("pause 15s", pause), ("2s A write", write)]);
    let lost = "expect acknowledged-write-lost violated";
    for (start, goal, solution) in [
        (story("pause 3s", "4s A write"), lost, story("pause 15s", "16s A write")),
        (story("pause 3s", "5s A write"), lost, story("pause 15s", "17s A write")),
        // A shorter pause alone would leave the write late.
        (story("pause 15s", "16s A write"), "expect S = \"b\"", story("pause 3s", "4s A write")),
    ] {
        let change = change(&exercise(&start, goal, &solution));
        let dragged = change.controls.versions[0].timelines();
        assert!(dragged.iter().any(|text| change.grade(text).is_pass()), "{solution}");
        // The slider has to stay wherever it's dragged.
        assert!(dragged.iter().all(|text| change.controls.find(text).is_some()), "{solution}");
        assert_eq!(change.controls.find(&changed(&start, &[("13s B", "14s B")])), None);
    }
}

#[test]
fn a_question_without_a_wrong_option_is_unproved_and_still_asked() {
    let block = crate::read(&CHOICE.replace("[ ]", "[x]"), Lang::En).expect("it builds");
    assert!(told(&block.unproved()).starts_with("3: every option is right"));
}

#[test]
fn an_exercise_refuses_cheats_but_not_other_answers() {
    let fenced = LATE.replace("any", "token > seen");
    let to_break = change(&block!("exercise.right"));
    let to_fix = change(&exercise(LATE, NOTHING_LOST, &fenced));
    let to_keep_value = change(&exercise(LATE, "expect S = \"b\"", &fenced));
    let to_get_in = change(&exercise(
        &fenced,
        "expect non-holder-write-accepted violated",
        &fenced.replace("pause 15s", "pause 11s"),
    ));

    let retried = "store S = 0\n0s A write +30 reply lost\n2s A retry\n";
    let with_key = retried.replace("= 0", "= 0  accepts key once").replace("+30", "+30 key \"k\"");
    let to_pay_once = change(&exercise(retried, "expect effect-doubled holds", &with_key));

    let sold = "lock L\nstore S = 1\n0s A acquire\n1s A read\n2s A pause 15s\n11s B acquire\n12s B read\n\
        13s B write -1\n18s A write -1\n";
    let to_sell_once =
        change(&exercise(sold, "expect oversold holds", &sold.replace("-1", "-1 min 0")));
    let with_versions = changed(
        LATE,
        &[
            ("any", "version = read"),
            ("1s A pause", "0s A read\n1s A pause"),
            ("13s B write", "12s B read\n13s B write"),
            ("\"\n", "\" from read\n"),
        ],
    );

    for (exercise, piece, by, counts) in [
        (&to_sell_once, "-1", "-1 from read", false),
        (&to_fix, LATE, with_versions.as_str(), true),
        (&to_fix, LATE, fenced.replace("A write", "A check then write").as_str(), true),
        (&to_fix, "write \"a\"", "write \"b\"", false),
        (&to_break, "95\"", "95\"\n0s S snapshot\n15s S restore", false),
        (&to_get_in, "write \"a\"", "write \"a\" with token 9", false),
        (&to_pay_once, retried, with_key.replace("\"k\"", "\"mine\"").as_str(), true),
        (&to_pay_once, retried, with_key.replace("+30", "+0").as_str(), false),
        (&to_pay_once, "= 0", "= 0  accepts key once", false),
        (&to_pay_once, "reply lost", "lost", false),
        (&to_pay_once, "2s A", "1s A crash 5s\n2s A", false),
        (&to_fix, "any", "key once", false),
        (&to_fix, "any", "token > seen watermark null", false),
        (&to_break, "90\"", "90\" delay 20s", true),
        (&to_break, "95\"", "95\"\n15s A write \"again\"", false),
        (&to_break, "95\"", "95\"\n15s C write \"c\"", false),
        (&to_fix, "any", "token > seen", true),
        (&to_fix, "any", "token >= seen", true),
        (&to_fix, "pause 15s", "pause 1s", false),
        (&to_fix, "lease 10s", "lease forever", false),
        (&to_fix, "lease 10s", "lease 60s", false),
        (&to_fix, "2s A write \"a\"\n", "", false),
        (&to_keep_value, "any", "token > seen", true),
        (&to_keep_value, "write \"a\"", "write \"b\"", false),
        (&to_keep_value, "write \"b\"", "write \"b\"\n20s B write \"b\"", false),
        (&to_get_in, "token > seen", "any", false),
    ] {
        let text = changed(&exercise.timeline, &[(piece, by)]);
        let grade = exercise.grade(&text);
        assert_eq!(grade.is_pass(), counts, "{text}\n{grade:?}");
    }
    let buttons = to_fix.controls.versions.iter().map(|version| &version.timeline);
    assert_eq!(Vec::from_iter(buttons.filter(|text| to_fix.grade(text).is_pass())), [&fenced]);
    assert!(to_fix.controls.is_choice());
}

#[test]
fn an_exercise_that_cannot_be_solved_as_written_is_a_mistake() {
    let fenced = LATE.replace("any", "token > seen");
    let short = LATE.replace("pause 15s", "pause 2s");
    for (text, place, words) in [
        (exercise(&fenced, NOTHING_LOST, &fenced), "```timeline", "meets its goals already"),
        (exercise(LATE, "", &fenced), "```timeline", "has no goal"),
        (exercise(LATE, "expect C accepted", &fenced), "expect C", "C"),
        (
            exercise(LATE, NOTHING_LOST, &LATE.replace("any", "key once")),
            "solution",
            "No write is accepted",
        ),
        (exercise(LATE, NOTHING_LOST, &short), "solution", "another order may still lead to"),
        (exercise(LATE, NOTHING_LOST, &fenced).replace("Change it.", ""), "```timeline", "no task"),
        (format!("Change it.\n```timeline\n{LATE}```"), "Change", "no solution"),
        (
            format!("Change it.\n```timeline solution\n{LATE}```"),
            "solution",
            "nothing to start from",
        ),
        (exercise(LATE, NOTHING_LOST, &fenced) + CHOICE, "solution", "has no options"),
    ] {
        assert_mistake(&text, place, words);
    }
}

#[test]
fn a_table_has_its_cells_and_a_picture_its_description() {
    let read = question(&block!("table-and-picture.right"));
    let passages = read.format_of(&read.stem).expect("it has a table");
    assert_eq!(passages[0].spans()[0].text, "Two servers and one database");
    assert_eq!(pictures(&read), ["servers.png"]);
    assert!(
        matches!(&passages[1], Passage::Table { rows, .. } if rows.len() == 3 && rows[2][0][0].text == "counter")
    );

    let twins = question("Which?\n\n- [ ] ![run](a.png)\n- [x] ![run](b.png)\n");
    let shown = twins.choices().into_iter().map(|choice| twins.format_of(&choice.text));
    assert!(matches!(Vec::from_iter(shown)[..], [Some(one), Some(other)] if one != other));
}

#[test]
fn no_picture_comes_from_another_site() {
    for (address, is_shown) in [
        ("../img/a:b.png", true),
        ("/img/a.png", true),
        ("https://example.org/a.png", false),
        ("//example.org/a.png", false),
        ("/\\example.org/a.png", false),
        ("</&#9;/example.org/a.png>", false),
        ("< //example.org/a.png>", false),
        ("data:image/png;base64,AA", false),
    ] {
        let block = read(&format!("![]({address})\n{CHOICE}")).expect(address);
        assert_eq!(
            pictures(&block.questions[0].question).len(),
            usize::from(is_shown),
            "{address}"
        );
        assert_eq!(block.warnings.is_empty(), is_shown, "{address}");
    }
}

#[test]
fn a_formula_gets_a_warning_and_a_price_does_not() {
    for (text, is_formula) in [
        ("Is $t_A < t_B$, or $a*b*c$?", true),
        ("$$\nx^2\n$$", true),
        ("Is \\(x\\) so?", true),
        ("```math\nx\n```", true),
        ("It costs $5, and then $10. Use `$a$` \\[1\\].", false),
    ] {
        let block = read(&format!("{text}\n\n{CHOICE}")).expect(text);
        assert_eq!(
            told(&block.warnings).matches("1: a quiz doesn't typeset").count(),
            usize::from(is_formula),
            "{text}"
        );
    }
    let typed = read(&format!("Is $a*b*c$ so?\n\n{CHOICE}")).expect("no mistakes");
    assert_eq!(typed.questions[0].question.stem, "Is $a*b*c$ so? Who?");
}

fn task(start: &str, goal: &str, solution: &str) -> String {
    exercise(start, goal, solution).replacen("```timeline", "```timeline machines", 1)
}

#[test]
fn a_task_on_the_machines_takes_any_steps_but_no_other_machines() {
    let board = "lock L  lease 10s\nstore S  accepts any\n";
    let task = change(&task(board, "expect acknowledged-write-lost violated", LATE));
    let passes = |text: &str| task.grade(text).is_pass();
    assert!(task.has_machines && passes(LATE) && !passes(board));
    assert!(passes(&format!(
        "{board}0s B acquire\n11s C acquire\n12s C write \"c\"\n13s B write \"b\""
    )));
    assert!(!passes(&LATE.replace("lease 10s", "lease 5s")));
}

#[test]
fn a_task_needs_a_solution_and_some_steps() {
    let fenced = LATE.replace("any", "token >= seen");
    assert_mistake(&task(LATE, NOTHING_LOST, &fenced), "machines", "without any steps");
    assert_mistake(
        &task("lock L\nstore S\nclient A\n", "expect A rejected", LATE),
        "solution",
        "doesn't count",
    );
    assert_mistake(&format!("Do it.\n\n```timeline machines\n{LATE}```"), "Do it", "no solution");
    assert_mistake(
        &format!("{CHOICE}\n```timeline machines\n{LATE}```"),
        "machines",
        "only an exercise",
    );
}
