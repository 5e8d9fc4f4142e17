//! Plays this project's levels without a browser.

mod copied;

use super::{
    board::variable,
    data::LevelData,
    state::{Act, Blame, Notice, State, named},
    words,
};
use fencelab::{
    explore::game::{Action, Fault, schedule_from_text, schedule_to_text},
    wording::Lang,
};
use fencelab_lesson::{
    level::{Language, Level, LevelFile, Verdict},
    record::{LevelStage, MapStore, Move},
};
use std::{
    fs,
    path::{Path, PathBuf},
    rc::Rc,
};
use yew::Reducible;

fn course_folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons/levels")
}

fn read(name: &str) -> String {
    fs::read_to_string(course_folder().join(name)).expect(name)
}

fn level(text: &str) -> Level {
    let file: LevelFile = toml::from_str(text).expect("it's TOML");
    let helpers: Vec<_> = file.helpers().map(|name| (name.clone(), read(name))).collect();
    file.judge("id", &helpers).expect("it's a level")
}

/// The name of each level's file, and the level as it opens.
fn course() -> Vec<(String, Rc<State>)> {
    let files = fs::read_dir(course_folder()).expect("it's there").flatten();
    let mut names: Vec<_> = files.map(|file| file.file_name().display().to_string()).collect();
    names.retain(|name| name.ends_with(".toml") && !name.contains("-sql-"));
    names.sort();
    names.into_iter().map(|name| (name.clone(), open(&read(&name), "", None))).collect()
}

fn open(text: &str, hash: &str, kept: Option<&str>) -> Rc<State> {
    let data = LevelData {
        misconception: None,
        lang: Lang::Zh,
        lesson: String::new(),
        level: level(text),
        colours: fencelab_lesson::Colours::default(),
        onward: crate::ui::onward::Onward::default(),
        after_pause: crate::ui::onward::Onward::default(),
        is_run: true,
        home: Some("https://host/zh/".to_owned()),
        hash: hash.to_owned(),
        still: false,
    };
    Rc::new(State::new(Rc::new(data), &store_with(kept)))
}

const KEY: &str = "fencelab:1:level:id";

fn store_with(progress: Option<&str>) -> MapStore {
    MapStore::new(progress.iter().map(|text| (KEY.to_owned(), text.to_string())).collect())
}

/// What is stored after the state's progress has replaced `stored`.
fn saved_over(stored: Option<&str>, state: &State) -> String {
    let store = store_with(stored);
    state.progress.save(&store, &state.data.level);
    store.take()[KEY].clone()
}

const SYNC: &str = include_str!("../../../../../lessons/levels/02-sync.toml");
const TICKETS: &str = include_str!("../../../../../lessons/levels/05-tickets.toml");

/// For [`REJECT`], it takes a right line or, in right code, the first step.
fn after(state: Rc<State>, acts: &[Act]) -> Rc<State> {
    acts.iter().fold(state, |state, act| {
        if *act != REJECT {
            return state.reduce(*act);
        }
        let listing = state.listing(state.version());
        let step = state.data.level.weak_lines.first().unwrap_or(&listing.steps[0][0]);
        let line = listing.line_of(*step).expect("it's a step");
        state.reduce(Act::Point(line))
    })
}

/// Stands for requesting changes at a line: see [`after`].
const REJECT: Act = Act::Point(usize::MAX);
const A: Act = Act::Play(Action::Step(0));
const B: Act = Act::Play(Action::Step(1));
const BREAK: [Act; 6] = [REJECT, A, A, Act::Play(Action::Expire), B, A];

#[test]
fn only_a_break_and_a_safe_patch_solve_a_broken_level() {
    let approved = after(open(SYNC, "", None), &[Act::Approve]);
    assert_eq!((approved.answer, approved.progress.stage), (Some(false), LevelStage::Break));
    let broken = after(open(SYNC, "", None), &BREAK);
    assert_eq!((broken.answer, broken.language), (None, Language::Java));
    let failed = after(broken, &[Act::Patch(0), Act::Patch(1)]);
    assert_eq!((failed.answer, failed.progress.is_solved), (Some(false), false));
    let replayed = after(failed, &[Act::Replay(99)]);
    assert!(replayed.replayed == 6 && replayed.is_broken());
    let fixed = after(replayed, &[Act::Patch(0), Act::Patch(3)]);
    assert_eq!((fixed.answer, fixed.progress.stage), (Some(true), LevelStage::Done));
    assert!(after(fixed, &[Act::Again]).progress.is_solved);
}

#[test]
fn approving_wins_where_the_code_is_right() {
    let doubted = after(open(TICKETS, "", None), &[REJECT]);
    assert_eq!(doubted.answer, Some(false));
    let hinted = after(doubted, &[A, Act::Hint]);
    assert_eq!(hinted.notice, Some(Notice::Idea));
    let hinted = after(hinted, &[Act::Hint]);
    assert_eq!(hinted.notice, Some(Notice::Unbreakable));
    assert_eq!(after(hinted, &[Act::Approve]).answer, Some(true));
}

#[test]
fn a_hint_says_how_far_to_go_back() {
    let state = after(open(SYNC, "", None), &[REJECT, A, A, A, B, Act::Hint, Act::Hint]);
    assert_eq!(state.notice, Some(Notice::GoBack(2)));
    let state = after(state, &[Act::Undo, Act::Undo, Act::Hint]);
    assert_eq!(state.notice, Some(Notice::Hint(Action::Expire)));
}

#[test]
fn stored_progress_opens_and_a_changed_level_starts_over() {
    let state =
        after(open(SYNC, "", None), &[&BREAK[..], &[Act::Patch(0), Act::Patch(3)]].concat());
    let kept = "solved\tdone\t11x21\tscript";
    assert_eq!(saved_over(None, &state), kept);
    assert_eq!(open(SYNC, "", Some(kept)).progress, state.progress);
    for kept in
        ["solved\tdone\t11x21\tget-first", "solved\tfix\t1\t", "solved\tbreak\tx\t", "solved"]
    {
        let progress = &open(SYNC, "", Some(kept)).progress;
        assert_eq!((progress.stage, progress.is_solved), (LevelStage::Review, true), "{kept}");
    }
}

#[test]
fn a_link_is_replayed_and_leaves_the_readers_progress_alone() {
    let own = Some("started\tbreak\t2\t");
    let state = after(open(SYNC, "#order=5-11x21", own), &[Act::Replay(5)]);
    assert!(state.is_broken() && state.answer.is_none());
    assert_eq!(after(state, &[Act::Leave]).schedule(), Some(vec![Action::Step(1)]));
    for hash in ["#order=", "#order=5-11x2", "#order=1-x", "#order=2-1?", "#order=1-9"] {
        assert_eq!(open(SYNC, hash, own).notice, Some(Notice::DamagedLink), "{hash}");
    }
    assert_eq!(open(SYNC, "#s2", own).notice, None);
}

#[test]
fn every_position_of_every_level_has_a_picture_and_a_sentence() {
    let mut count = 0;
    for (name, state) in course() {
        let start = after(state, &[REJECT]);
        for schedule in start.game().and_then(|it| it.schedules()).expect("it was explored") {
            schedule.iter().fold(start.clone(), |state, action| {
                let state = state.reduce(Act::Play(*action));
                let (said, place) =
                    (words::said(&state).0, schedule_to_text(&state.progress.schedule));
                assert!(state.timeline.is_some() && !said.is_empty(), "{name}: {place}");
                count += 1;
                state
            });
        }
    }
    assert!(count > 1_000, "{count} positions");
}

#[test]
fn a_value_has_the_name_that_the_code_gives_it() {
    let lines = ["  int left = read();", "left: int = read()", "if (read(\"a = 1\")) {"];
    assert_eq!(lines.map(variable), [Some("left"), Some("left"), None]);
}

#[test]
fn a_goal_that_is_missed_at_the_end_is_not_blamed_on_the_last_step() {
    let text = include_str!("../../../../../lessons/levels/12-charge.toml")
        .replace("always charged <= 100", "");
    let lose = Act::Play(Action::Fail(0, Fault::ReplyLost));
    let state = after(open(&text, "", None), &[REJECT, A, A, lose, A, A, A, B, B, B]);
    assert_eq!(words::said(&state).0, "两个都跑完了，结果不对。扣款最后是200，本应等于100。");
}

#[test]
fn a_worker_keeps_its_place_in_the_picture_when_the_other_acts_first() {
    let second = Act::Play(Action::Step(1));
    let state = after(open(&read("12-charge.toml"), "", None), &[REJECT, second, A]);
    let (text, _) = state.timeline.as_ref().expect("it has a picture");
    let parsed = fencelab::timeline::parse(text);
    assert_eq!(parsed.timeline.cast.clients, ["A", "B"]);
    assert!(parsed.diagnostics.is_empty(), "{text}");
}

#[test]
fn a_lost_reply_leads_to_a_second_charge() {
    let lose = Act::Play(Action::Fail(0, Fault::ReplyLost));
    let lost = after(open(&read("12-charge.toml"), "", None), &[REJECT, A, A, lose]);
    assert!(words::said(&lost).0.contains("响应丢了"));
    assert_eq!(words::said(&after(lost, &[A])).0, "复现成功！A写入成功，扣款现在是200。");
}

#[test]
fn approving_wins_two_levels_and_the_hints_break_the_others_in_the_fewest_steps() {
    let mut approved = Vec::new();
    let course = course();
    assert_eq!(course.len(), 12);
    for (name, state) in course {
        let mut state = after(state, &[REJECT, Act::Hint]);
        assert_eq!(words::said(&state).0, state.data.level.hint.zh, "{name}");
        if state.version().verdict == Verdict::Safe {
            approved.push(name);
            continue;
        }
        for _ in schedule_from_text(&state.version().schedule).expect("it's a schedule") {
            assert!(!state.is_broken(), "{name}");
            state = after(state, &[Act::Hint]);
            let Some(Notice::Hint(action)) = state.notice else {
                unreachable!("{name} has no hint")
            };
            state = after(state, &[Act::Play(action)]);
        }
        assert!(state.is_broken(), "{name}");
    }
    assert_eq!(approved, ["05-tickets.toml", "10-report.toml"]);
}

#[test]
fn a_tab_that_was_opened_earlier_leaves_a_solved_level_solved() {
    let earlier = after(open(SYNC, "", None), &[REJECT, A]);
    let saved = |stored| saved_over(Some(stored), &earlier);
    assert_eq!(saved("solved\tdone\t11x21\tscript"), "solved\tbreak\t1\t");
    assert_eq!(saved("started\tbreak\t\t"), "started\tbreak\t1\t");
}

#[test]
fn a_long_pause_breaks_the_fixes_that_assume_short_ones_and_changes_no_progress() {
    let mut broken = Vec::new();
    for (name, state) in course() {
        let versions = &state.data.level.versions;
        let Some(place) = versions.iter().position(|version| version.pause.is_some()) else {
            continue;
        };
        let fixed = after(state, &[Act::Patch(place)]);
        let paused = after(fixed.clone(), &[Act::Pause]);
        let replay = paused.replay().expect("it has one");
        let expiry = replay.iter().position(|action| *action == Action::Expire).expect(&name);
        let expired = after(paused, &[Act::Replay(expiry + 1)]);
        assert!(words::said(&expired).0.starts_with("A的所有线程都暂停了"), "{name}");
        let end = after(expired, &[Act::Replay(replay.len())]);
        assert!(end.is_broken() && end.timeline.is_some() && end.answer.is_none(), "{name}");
        let back = after(end, &[Act::Leave]);
        assert_eq!((back.stage_name(), &back.progress), ("done", &fixed.progress));
        broken.push(name);
    }
    assert_eq!(broken, ["01-invoices.toml", "11-coupon.toml"]);
}

#[test]
fn the_explorer_finds_the_lines_where_a_pause_or_a_fault_breaks_the_code() {
    // Of each level's Java code, a piece of each such line.
    let expected: [&[&str]; 12] = [
        &["sendInvoices"],
        &["UPDATE shop", "delete"],
        &["balance = ", "fraudReview", "UPDATE wallet"],
        &["UPDATE flight"],
        &[],
        &["jdbc.update"],
        &["GREATEST", "SELECT credits", "SELECT fence", "credits - 1"],
        &["GREATEST", "SELECT stock", "stock - 1"],
        &["SELECT amount", "GREATEST", "amount - 50"],
        &[],
        &["commit"],
        &["bank.charge", "UPDATE orders"],
    ];
    for ((name, state), pieces) in course().into_iter().zip(expected) {
        let asked = after(state, &[Act::Reject]);
        assert_eq!((asked.stage_name(), asked.answer, asked.made), ("point", None, None));
        let lines = asked.listing(asked.version()).code.lines().enumerate();
        let notice = |line| after(asked.clone(), &[Act::Point(line)]).notice;
        let right =
            lines.filter(|(line, _)| notice(*line) == Some(Notice::Pointed(*line, Blame::Weak)));
        let right: Vec<&str> = right.map(|(_, text)| text).collect();
        assert_eq!(right.len(), pieces.len(), "{name}: {right:#?}");
        assert!(
            right.iter().zip(pieces).all(|(line, piece)| line.contains(piece)),
            "{name}: {right:#?}"
        );
    }
}

/// Requests changes at the first line that has this piece.
fn tap(state: &Rc<State>, language: Language, piece: &str) -> Rc<State> {
    let asked = after(state.clone(), &[Act::Speak(language), Act::Reject]);
    let line = asked.listing(asked.version()).code.lines().position(|line| line.contains(piece));
    after(asked, &[Act::Point(line.expect(piece))])
}

#[test]
fn each_natural_answer_is_accepted_at_once() {
    // Of each level, pieces of the Java code and of the Python code (model-labelled).
    let natural: [[&[&str]; 2]; 12] = [
        [&["lock(10", "sendInvoices"], &["timeout=10", "acquire()", "send_invoices"]],
        [&["redis.delete", "copyOrders"], &["r.delete", "copy_orders"]],
        [
            &["watchdog", "balance < 100", "fraudReview", "UPDATE"],
            &["with watchdog", "balance < 100", "fraud_review", "UPDATE"],
        ],
        [&["isHeldBy", "seats < 1", "UPDATE"], &["owned()", "seats < 1", "UPDATE"]],
        [&["lock(2", "left < 1", "UPDATE"], &["timeout=2", "left < 1", "UPDATE"]],
        [&["UUID", "UPDATE", "jdbc.update"], &["uuid4", "UPDATE", "db.execute"]],
        [&["if (token <", "credits - 1"], &["if token <", "credits - 1"]],
        [&["stock - 1", "warehouse.ship"], &["stock - 1", "warehouse.ship"]],
        [&["SELECT", "left < 50", "GREATEST"], &["SELECT", "left < 50", "GREATEST"]],
        [&["lock(10", "INSERT", "mailReport"], &["timeout=10", "INSERT", "mail_report"]],
        [&["@Transactional", "unlockQuietly", "commit"], &["transaction()", "release_", "commit"]],
        [&["UUID", "catch"], &["uuid4", "except"]],
    ];
    for ((name, state), [java, python]) in course().into_iter().zip(natural) {
        // In right code, each suspicion is wrong, but the reader gets to try it.
        let is_safe = state.version().verdict == Verdict::Safe;
        let expected = ("break", is_safe.then_some(Move::WrongAnswer));
        for (language, pieces) in [(Language::Java, java), (Language::Python, python)] {
            for piece in pieces {
                let tapped = tap(&state, language, piece);
                assert_eq!((tapped.stage_name(), tapped.made), expected, "{name}: {piece}");
            }
        }
    }
}

#[test]
fn a_harmless_step_costs_the_star_but_no_score_and_a_brace_costs_nothing() {
    let price = open(&read("06-price.toml"), "", None);
    let result = |piece: &str| {
        let tapped = tap(&price, Language::Java, piece);
        (tapped.stage_name(), tapped.made, tapped.answer)
    };
    assert_eq!(result("unlockQuietly"), ("break", Some(Move::WrongAnswer), None));
    assert_eq!(result("try {"), ("point", None, None));
    assert_eq!(result("UUID"), ("break", None, None));
}

#[test]
fn approving_is_not_offered_again_once_the_code_is_known_to_break() {
    let knows = |acts: &[Act]| after(open(SYNC, "", None), acts).knows_it_breaks;
    assert!(knows(&[Act::Approve, A]) && knows(&[REJECT, A, Act::Undo]));
    let doubted = tap(&open(SYNC, "", None), Language::Java, "setIfAbsent");
    assert!(!doubted.knows_it_breaks);
    assert!(after(doubted.clone(), &[Act::Hint, Act::Hint]).knows_it_breaks);
    let approved = after(doubted, &[Act::Approve]);
    assert!(approved.knows_it_breaks && approved.is_new_screen);
    assert!(!after(open(TICKETS, "", None), &[REJECT, Act::Hint, Act::Hint]).knows_it_breaks);
}

#[test]
fn a_button_without_a_step_to_undo_or_to_show_is_marked() {
    let start = after(open(SYNC, "", None), &[REJECT]);
    assert!(start.is_pointless(Act::Undo) && start.is_pointless(Act::Restart));
    assert!(!after(start, &[A]).is_pointless(Act::Undo));
    let replay = open(SYNC, "#order=5-11x21", None);
    assert!(replay.is_pointless(Act::Replay(0)) && !replay.is_pointless(Act::Replay(1)));
    assert!(after(replay, &[Act::Replay(5)]).is_pointless(Act::Replay(6)));
}

#[test]
fn every_store_of_our_levels_has_a_chinese_name() {
    for (name, state) in course() {
        let state = after(state, &[REJECT]);
        let cast = named(&state, &state.game().expect("it has one").scene().cast);
        assert!(cast.stores.iter().all(|store| !store.is_ascii()), "{name}: {:?}", cast.stores);
    }
}

#[test]
fn a_holder_that_is_rejected_is_called_another_bug() {
    let price = open(&read("06-price.toml"), "", None);
    let in_turn = [[REJECT, A, A, A, B, B, B], [REJECT, B, B, B, A, A, A]];
    let said = in_turn.map(|order| words::said(&after(price.clone(), &order)).0);
    assert!(said.iter().any(|sentence| sentence.contains("另一个bug")), "{said:?}");
}
