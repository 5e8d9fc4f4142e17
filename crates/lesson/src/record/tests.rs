//! Tests the stored formats, partly against the strings that the page's scripts are tested with.

use super::{Move::*, *};
use crate::question::{
    Answer, Choice, Claim, ClaimOption, Kind, Order, Question, Step, interview::Point,
};
use serde_json::{Value, json};

/// The fixture, and a store with its strings.
fn fixture() -> (Value, MapStore) {
    let text = include_str!("../../../../tests/cases/stored.json");
    let fixture: Value = serde_json::from_str(text).expect("JSON");
    let store = serde_json::from_value(fixture["storage"].clone()).expect("texts");
    (fixture, store)
}

fn text(value: &Value) -> &str {
    value.as_str().expect("a text")
}

#[test]
fn cards_read_as_the_scripts_read_them() {
    let (fixture, store) = fixture();
    for (topic, expected) in fixture["cards"].as_object().expect("cards") {
        let card = StoredCard::load(&store, topic).map(|card| {
            let StoredCard { ladder, is_known, mistake, picks, .. } = card;
            let mistake = mistake.unwrap_or_default();
            json!({ "due": ladder.due, "isKnown": is_known, "mistake": mistake, "picks": picks })
        });
        assert_eq!(json!(card), *expected, "{topic}");
    }
}

#[test]
fn levels_read_as_the_scripts_read_them() {
    let (fixture, store) = fixture();
    for (id, expected) in fixture["levels"].as_object().expect("levels") {
        let level = ChallengeProgress::load(&store, id).zip(Stars::load(&store, id));
        let level = level.map(|(progress, stars)| {
            let star = stars.best.as_text();
            json!({ "isSolved": progress.is_solved, "star": star, "wasHinted": stars.was_hinted() })
        });
        assert_eq!(json!(level), *expected, "{id}");
    }
}

#[test]
fn what_is_written_today_is_in_the_fixture() {
    let (fixture, store) = fixture();
    let written = MapStore::default();
    let lesson = text(&fixture["question"]["lesson"]);
    let id = text(&fixture["question"]["id"]);

    let answer = StoredAnswer::load(&store, lesson, id).expect("an answer");
    assert_eq!(answer, StoredAnswer { given: "too-late".to_owned(), is_guess: true });
    answer.save(&written, lesson, id);
    KeptText::load(&store, &key::edit(lesson, id)).save(&written, &key::edit(lesson, id));
    for topic in ["picked", "known", "left-out"] {
        StoredCard::load(&store, topic).expect("a card").save(&written, topic);
    }
    for (id, made) in [("won", Solve), ("begun", Hint)] {
        let _ = Stars::default().saved_after(Some(made), &written, id);
        ChallengeProgress::load(&store, id).expect("progress").save(&written, id);
    }

    assert_eq!(written.borrow().len(), 10);
    for (key, text) in written.take() {
        assert_eq!(store.load(&key), Some(text), "{key}");
    }
}

#[test]
fn an_answer_is_stored_by_ids_and_dropped_if_its_question_has_changed() {
    let step = |id: &str| Step { id: id.to_owned(), line: String::new(), text: String::new() };
    let order = Kind::Order(Order { steps: vec![step("a"), step("b")], ..Order::default() });
    let choice = Choice { id: "a".to_owned(), ..Choice::default() };
    let options = vec![ClaimOption { choice, agrees: true, is_right: true }];
    let claim = Kind::Claim(Claim { options, ..Claim::default() });

    for (kind, given, expected) in [
        (&order, "b a", Some(Answer::Ordered(vec![1, 0]))),
        (&order, "b gone", None),
        (&claim, "a", Some(Answer::Chosen("a".to_owned()))),
        (&claim, "", Some(Answer::Nothing)),
        (&claim, "gone", None),
    ] {
        let question = Question::new("any", kind.clone());
        let stored = StoredAnswer { given: given.to_owned(), is_guess: false };
        assert_eq!(stored.clone().answer_to(&question), expected, "{given}");
        assert!(
            expected.is_none_or(|answer| StoredAnswer::new(&question, &answer, false) == stored)
        );
    }
}

#[test]
fn only_a_figures_text_is_an_edit() {
    assert_eq!(key::parts_of_edit(&key::edit("any", "seed")), Some(("any", "seed")));
    let of_lab = [key::LabPage::Timeline, key::LabPage::Sql].map(key::lab_text);
    let others = [key::card("a"), key::level("a"), key::answer("any", "a"), key::interview("any")];
    for key in of_lab.iter().chain(&others).chain([&key::replaced(&key::edit("any", "seed"))]) {
        assert_eq!(key::parts_of_edit(key), None, "{key}");
    }
}

#[test]
fn what_another_tab_has_solved_stays_solved() {
    let store = MapStore::default();
    let script = "a\tb\n'价格'".to_owned();
    ChallengeProgress { script: String::new(), is_solved: true }.save(&store, "sync");
    ChallengeProgress { script: script.clone(), is_solved: false }.save(&store, "sync");
    let expected = ChallengeProgress { script, is_solved: true };
    assert_eq!(ChallengeProgress::load(&store, "sync"), Some(expected));

    store.save(&key::level("sync"), "damaged");
    assert_eq!(ChallengeProgress::load(&store, "sync"), None);
}

/// The page is loaded anew before each move.
fn best_star(store: MapStore, moves: &[Move]) -> Star {
    let after = moves.iter().map(|made| Stars::default().saved_after(Some(*made), &store, "sync"));
    after.collect::<Vec<_>>().pop().expect("a move").best
}

#[test]
fn only_a_clean_first_play_earns_the_full_star_and_none_is_lost() {
    for (moves, star) in [
        (&[Solve][..], Star::First),
        (&[WrongAnswer, Solve], Star::None),
        (&[Hint, Solve], Star::None),
        (&[Hint, Solve, PlayAgain, Solve], Star::Again),
        (&[Hint, Solve, PlayAgain, Hint, Solve], Star::None),
        (&[Solve, PlayAgain, WrongAnswer, Solve], Star::First),
        (&[Solve, PlayAgain, Solve], Star::First),
    ] {
        assert_eq!(best_star(MapStore::default(), moves), star, "{moves:?}");
    }

    let before_stars = MapStore::default();
    before_stars.save(&key::level("sync"), "started\t");
    assert_eq!(best_star(before_stars, &[Solve]), Star::None);
}

fn points() -> [Point<String>; 3] {
    ["a", "b", "c"].map(|id| Point {
        id: id.to_owned(),
        text: String::new(),
        misconception: "topic".to_owned(),
        follow_up: String::new(),
        follow_up_answer: String::new(),
        added_later: id == "c",
    })
}

fn interview(ticked: &[&str], typed: &str) -> InterviewAnswer {
    let ticked = ticked.iter().map(ToString::to_string).collect();
    InterviewAnswer { stage: InterviewStage::FollowUp, ticked, typed: typed.to_owned() }
}

#[test]
fn a_later_point_is_missed_only_by_those_who_were_asked_for_it() {
    let points = points();
    let store = MapStore::default();
    let missed = |text: &str| {
        store.save(&key::interview("any"), text);
        InterviewAnswer::load(&store, "any", &points).map(|answer| answer.missed(&points).len())
    };
    assert_eq!(missed("follow-up\ta b\t"), Some(0));
    assert_eq!(missed("tick\ta b\t"), Some(1));
    assert_eq!(missed("nonsense"), None);

    let today = interview(&["a", "b"], "one\ttwo\n三");
    today.save(&store, "any", &points);
    assert_eq!(InterviewAnswer::load(&store, "any", &points), Some(today));

    store.save(&key::card("topic"), "0\t0\t0\t\t0\tany:c");
    assert_eq!(missed("follow-up\ta b\t"), Some(1));
}

#[test]
fn what_was_missed_picks_the_follow_ups() {
    let points = points();
    for (ticked, expected) in [(&["b"][..], "ac"), (&["b", "c"], "a"), (&["a", "b", "c"], "c")] {
        let asked = interview(ticked, "").followed_up(&points);
        assert_eq!(asked.iter().map(|point| &*point.id).collect::<String>(), expected);
    }
}

fn left_out(store: &MapStore) -> String {
    let points = points();
    InterviewAnswer::left_out(store, "any", &points).iter().map(|point| &*point.id).collect()
}

fn answer_again(store: &MapStore) {
    let begun = InterviewAnswer { stage: InterviewStage::Answer, ..InterviewAnswer::default() };
    assert!(begun.save(store, "any", &points()));
}

#[test]
fn the_last_finished_answer_says_which_points_were_left_out() {
    let store = MapStore::default();
    answer_again(&store);
    assert_eq!(left_out(&store), "");

    // All three points are about one topic, whose card has room for only one.
    store.save(&key::card("topic"), "0\t0\t0\t\t0\tany:a");
    assert_eq!(left_out(&store), "a", "an earlier release has kept only the card");
    for (ticked, missed) in [(&[][..], "abc"), (&["a", "b"], "c"), (&["a", "b", "c"], "")] {
        interview(ticked, "").save(&store, "any", &points());
        assert_eq!(left_out(&store), missed);
        answer_again(&store);
        assert_eq!(left_out(&store), missed, "the next answer isn't finished");
    }
}

#[test]
fn a_typed_answer_outlasts_the_next_one_and_any_that_are_only_spoken() {
    let store = MapStore::default();
    let earlier = || InterviewAnswer::earlier(&store, "any", &points()).map(|answer| answer.typed);
    interview(&["a"], "one\ttwo\n三").save(&store, "any", &points());
    assert_eq!(earlier(), None);

    for typed in ["", " ", "better"] {
        answer_again(&store);
        interview(&["b"], typed).save(&store, "any", &points());
        assert_eq!(earlier().as_deref(), Some("one\ttwo\n三"));
    }
    answer_again(&store);
    assert_eq!(earlier().as_deref(), Some("better"));
}

#[test]
fn a_figure_keeps_its_last_version_when_the_pages_text_comes_back() {
    let text = |text: &str| Some(text.to_owned());
    let edited = KeptText { text: text("mine"), replaced: text("older") };
    assert_eq!(edited.clone().keeping(text("other")), edited);

    let reset = KeptText::default().keeping(edited.last_version());
    assert_eq!(reset, KeptText { text: None, replaced: text("mine") });
    assert_eq!(reset.last_version(), text("mine"));
    assert_eq!(KeptText::default().keeping(None).last_version(), None);
}

#[test]
fn a_first_result_is_written_as_the_fixture_has_it() {
    let (fixture, store) = fixture();
    let id = text(&fixture["selfTest"]["id"]);
    let first = TestResult::load_first(&store, id).expect("a result");
    assert_eq!(json!(first.answers), fixture["selfTest"]["firstAnswers"]);

    let written = MapStore::default();
    for (question, given) in &first.answers {
        StoredAnswer { given: given.clone(), is_guess: false }.save(&written, id, question);
    }
    save_earlier_beliefs(&written, id, &first.earlier_beliefs);
    let current = first.answers.into_iter().map(|(question, _)| question).collect();
    let form = TestForm { id: id.to_owned(), current, ..TestForm::default() };
    form.restart(&written, &form.current);
    assert_eq!(written.load(&key::first_result(id)), store.load(&key::first_result(id)));
}
