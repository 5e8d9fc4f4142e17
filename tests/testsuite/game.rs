//! The model of levels: a person picks each action.

use fencelab::{
    Headline,
    explore::{
        Answer, Options, STATES_MAX,
        game::{
            Action, Doing, Fault, Game, Position, Stake, Terms, schedule_from_text,
            schedule_to_text,
        },
        report,
    },
    program::Reply,
    timeline::{ast::Property, parse},
};
use std::ops::ControlFlow;

const STOCK: &str = "lock L  tokens from 41
store Stock = \"1\"
worker A, B:
  acquire
  read
  if value > 0: write -1
  release
always Stock >= 0
";

const SLOW: &str = "lock L  lease 10s\nworker A, B:\n  acquire\n  work 40s\n  release\n";

fn game(text: &str, stake: Stake, short_pauses: bool, faults: &[Fault]) -> Game {
    Game::new(text, Terms::new(stake, short_pauses, faults.to_vec())).expect("it's a program")
}

fn actions(text: &str) -> Vec<Action> {
    schedule_from_text(text).expect("it's a schedule")
}

fn after(game: &Game, schedule: &str) -> Position {
    game.position(&actions(schedule)).expect(schedule)
}

fn possible(game: &Game, schedule: &str) -> String {
    schedule_to_text(&after(game, schedule).actions)
}

#[test]
fn a_player_sees_lines_values_the_lock_and_the_rows() {
    let game = game(STOCK, Stake::Goals, false, &[]);
    assert_eq!(["", "1", "1x", "1111"].map(|it| possible(&game, it)), ["12", "1x", "12", "2"]);
    assert_eq!(after(&game, "1").workers[1].doing, Doing::Waiting);
    let position = after(&game, "11x222");
    let [a, b] = [&position.workers[0], &position.workers[1]];
    assert_eq!((a.line, b.line), (Some(5), Some(6)));
    assert_eq!([a, b].map(|it| it.token.map(|it| it.0)), [Some(41), Some(42)]);
    assert_eq!(
        a.reads.iter().map(|it| (it.0, it.1.map(|it| it.number()))).collect::<Vec<_>>(),
        [(4, Some(1))]
    );
    assert_eq!(position.grant.map(|it| it.holder.index()), Some(1));
    assert_eq!(position.rows[0].2.value.map(|it| it.number()), Some(0));
    assert!(!position.is_broken);
}

#[test]
fn a_break_ends_the_game_and_the_simulator_confirms_it() {
    let game = game(STOCK, Stake::Goals, false, &[]);
    let position = after(&game, "11x2221");
    assert!(position.is_broken && position.actions.is_empty());
    assert_eq!(game.position(&actions("11x22211")), None);
    let (text, _) = game.timeline(&actions("11x2221")).expect("it has times");
    let parsed = parse(&text);
    assert_eq!(Headline::of(&parsed, &fencelab::run(&parsed.timeline)).as_text(), "goal-missed");
}

#[test]
fn a_hint_starts_where_the_player_is() {
    let game = game(STOCK, Stake::Goals, false, &[]);
    let left = |schedule| game.shortest_break(&actions(schedule)).map(|it| it.len());
    assert_eq!(
        ["", "2", "11x", "11x222", "11x2221", "111"].map(left),
        [Some(7), Some(6), Some(4), Some(1), Some(0), None]
    );
    assert_eq!(game.shortest_break(&actions("2")).map(|it| it[0]), Some(Action::Step(1)));
}

#[test]
fn nobody_can_play_what_does_not_fit_the_lengths() {
    let twice = Stake::Property(Property::JobRanTwice);
    let slow = game(SLOW, twice, true, &[]);
    assert_eq!(["1", "11", "11x"].map(|it| possible(&slow, it)), ["1", "x", "12"]);
    assert_eq!(after(&slow, "11").workers[0].doing, Doing::Working);
    let watched = SLOW.replace("40s", "40s renewing every 3s");
    let answers = [true, false]
        .map(|short_pauses| game(&watched, twice, short_pauses, &[]).answer(STATES_MAX));
    assert_eq!(answers, [Answer::Safe, Answer::Broken]);
    assert_eq!(schedule_to_text(&slow.in_turn()), "11x1122x22");
}

#[test]
fn only_the_allowed_faults_happen_and_only_once() {
    let text = "store S\nworker A, B:\n  write +1\n  if unanswered: retry\nalways S <= 2\n";
    let with = |faults: &[Fault]| game(text, Stake::Goals, false, faults);
    let answers =
        [&[][..], &[Fault::RequestLost], &[Fault::ReplyLost]].map(|it| with(it).answer(STATES_MAX));
    assert_eq!(answers, [Answer::Safe, Answer::Safe, Answer::Broken]);
    let game = with(&[Fault::ReplyLost]);
    assert_eq!(["", "r1"].map(|it| possible(&game, it)), ["12r1r2", "12"]);
    assert_eq!(after(&game, "r1").workers[0].reply, Some(Reply::Unanswered));
    assert_eq!(game.position(&actions("q1")), None);
}

#[test]
fn a_finally_goal_waits_for_both_workers() {
    let text = "store S = \"0\"\nworker A, B:\n  read\n  write +1 from read\nfinally S = 2\n";
    let game = game(text, Stake::Goals, false, &[]);
    assert_eq!(["121", "1212", "1122"].map(|it| after(&game, it).is_broken), [false, true, false]);
}

#[test]
fn releasing_anothers_lock_only_matters_where_it_is_at_stake() {
    let text = "lock L\nworker A, B:\n  acquire\n  release unchecked\n";
    let answer = |text: &str| game(text, Stake::ForeignRelease, false, &[]).answer(STATES_MAX);
    assert_eq!(
        [answer(text), answer(&text.replace(" unchecked", ""))],
        [Answer::Broken, Answer::Safe]
    );
    let report = report(&parse(text), Options::default(), &mut |_| ControlFlow::Continue(()));
    assert_eq!(report.map(|it| it.answer), Some(Answer::Safe));
}

#[test]
fn a_player_can_break_exactly_the_labelled_programs() {
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/cases/programs");
    let mut count = 0;
    for file in std::fs::read_dir(folder).expect("it is there").flatten().map(|it| it.path()) {
        let text = std::fs::read_to_string(&file).expect("it is text");
        if text.contains("worker A, B:") && (text.contains("always") || text.contains("finally")) {
            let game = game(&text, Stake::Goals, false, &[]);
            let is_broken = file.to_string_lossy().ends_with(".broken.tl");
            assert_eq!(game.shortest_break(&[]).is_some(), is_broken, "{}", file.display());
            assert_eq!(game.answer(STATES_MAX) == Answer::Broken, is_broken, "{}", file.display());
            count += 1;
        }
    }
    assert!(count >= 8, "{count} programs");
}

#[test]
fn a_schedule_has_one_text() {
    let all = [
        Action::Step(0),
        Action::Expire,
        Action::Fail(1, Fault::ReplyLost),
        Action::Fail(0, Fault::RequestLost),
    ];
    assert_eq!((schedule_to_text(&all), actions("1xr2q1")), ("1xr2q1".to_owned(), all.to_vec()));
    for text in ["0", "r", "rx", "1 2", "１"] {
        assert_eq!(schedule_from_text(text), None, "{text}");
    }
    assert_eq!(game(STOCK, Stake::Goals, false, &[]).position(&actions("3")), None);
}

#[test]
fn a_line_is_weak_if_a_pause_or_a_fault_there_is_enough() {
    let weak = |text: &str, faults: &[Fault]| {
        let lines = game(text, Stake::Goals, false, faults).weak_lines();
        let texts = lines.iter().filter_map(|line| text.lines().nth(*line as usize));
        texts.map(str::trim).collect::<Vec<_>>().join(", ")
    };
    let sell = "lock L\nstore S = \"1\"\nworker A, B:\n  acquire\n  read S\n  if value > 0:\n    write -1\n  release\nalways S >= 0\n";
    assert_eq!(weak(sell, &[]), "read S, write -1");
    assert_eq!(weak(&sell.replace("write -1", "write -1 min 0"), &[]), "");
    // Without a lock it needs no expiry, and only the gap between read and write matters.
    let unlocked =
        sell.replace("lock L\n", "").replace("  acquire\n", "").replace("  release\n", "");
    assert_eq!(weak(&unlocked, &[]), "write -1");
    let pay = "store S = \"0\"\nworker A, B:\n  read S\n  write +1\nfinally S = 2\n";
    assert_eq!(weak(pay, &[Fault::RequestLost]), "write +1");
}

#[test]
fn an_overtaken_worker_is_shown_only_where_a_store_rejects_it() {
    let overtaken = |rule: &str, steps: &str| {
        let text = format!("lock L  lease 20s\nstore S = 0  accepts {rule}\nworker A, B:\n{steps}");
        game(&text, Stake::Goals, false, &[]).overtaken()
    };
    let update = "  acquire\n  raise\n  read\n  write +5 from read\n  release\n";
    let slow = update.replace("  write", "  wait 45s\n  write");
    let unlocked = "  read\n  write +5 from read\n";
    for (rule, steps) in
        [("token >= seen", update), ("token >= seen", &slow), ("version = read", unlocked)]
    {
        let text = overtaken(rule, steps).unwrap_or_default();
        assert!(!text.is_empty(), "`{rule}` rejects A in\n{steps}");
        let checked = fencelab::check(&format!("{text}expect S = \"5\"\n"), Default::default());
        assert!(checked.is_ok_and(|checked| checked.passed), "{text}");
    }
    assert_eq!(overtaken("any", update), None);
    // This check rejects each worker's second write, however quick that worker is.
    assert_eq!(overtaken("token > seen", "  acquire\n  write +1\n  write +1\n  release\n"), None);
    // Here the one who comes second is rejected, and nobody has to stall for that.
    assert_eq!(overtaken("absent", "  write \"a\" row r\n  work 5s\n"), None);
}
