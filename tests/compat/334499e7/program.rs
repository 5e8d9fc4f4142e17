//! A program for what release 334499e7 added. It spells out types and fields, since cargo-semver-checks doesn't compare types.

use fencelab::{
    edit::{
        drag::{Followers, HandleKind, handles},
        flip::{Flip, flips_with},
        track::Track,
    },
    explore::game::{Game, Stake, Terms},
    ids::ClientId,
    program::{Diagnostic, Document, Position, timeline_pitfalls},
    sim::EventId,
    time::Ms,
    timeline::{Drag, Edit, Figure, Note, Parsed, parse, parse_as_typed, spell_name, spell_time},
    wording::{self, Lang},
};

const STORY: &str = include_str!("story.tl");
const FENCED: &str =
    "lock L\nstore S  accepts token >= seen\nworker A, B:\n  acquire\n  write \"x\"\n";

#[test]
fn a_text_has_a_title_a_question_notes_and_a_time_to_drag() {
    let parsed: Parsed = parse_as_typed(STORY);
    let figure: &Figure = parsed.figure();
    assert_eq!(figure.title, Some("A lock isn't enough".to_owned()));
    assert_eq!(figure.ask, Some("How long can Client 1 be paused?".to_owned()));
    assert!(!figure.has_minutes);
    assert!(parsed.is_about_figure(&parsed.pieces[0]));

    let notes: &Vec<Note> = &figure.notes;
    assert_eq!((notes[0].line, notes[0].text.as_str()), (6_u32, "stop-the-world GC"));
    assert!(matches!(figure.drag, Some(Drag::Time(span)) if span.of(STORY) == "15s"));
    assert_eq!(parse("drag nothing").figure().drag, Some(Drag::Nothing));
}

#[test]
fn a_handle_has_a_track_and_followers() {
    let parsed = parse(STORY);
    let run = fencelab::run(&parsed.timeline);
    let all = handles(&parsed.timeline, &run);
    let pause = all.iter().find(|handle| handle.kind == HandleKind::PauseEnd).expect("it has one");

    let followers: Followers = Followers::of(&parsed.timeline, &run, pause);
    let edit: Edit = followers.edit(&parsed, pause, Ms(2_000));
    assert!(!edit.apply(STORY).contains("16s"));

    let track: Track = Track::of(&parsed, &run, pause);
    let flips: Vec<Flip> = flips_with(&parsed, &run, pause, &followers);
    assert!(track.is_worth_dragging());
    assert!(track.first == Ms(1_000) && track.last > Ms(16_000));
    assert_eq!((track.flips, track.followers), (flips, followers));
}

#[test]
fn a_misleading_text_has_pitfalls() {
    let parsed = parse("store S\n0s A write \"a\"\n1s A pause 5s drag");
    let pitfalls: Vec<Diagnostic> = timeline_pitfalls(&parsed);
    assert!(pitfalls[0].is_pitfall());
    assert_eq!(pitfalls[0].code(), "drag-changes-nothing");
}

#[test]
fn a_program_has_positions_and_an_overtaken_worker() {
    let game = Game::new(FENCED, Terms::new(Stake::Goals, false, Vec::new())).expect("it's valid");
    let overtaken: Option<String> = game.overtaken();
    let timeline = parse(&overtaken.expect("A is rejected")).timeline;

    let program = Document::parse(FENCED).program.expect("it's a program");
    let positions: Vec<Position> = program.positions(&timeline, &fencelab::run(&timeline));
    let first: (ClientId, EventId, Option<u32>) =
        (positions[0].worker, positions[0].from, positions[0].line);
    assert_eq!(first.0, ClientId(0));
}

#[test]
fn names_times_goals_and_events_have_words() {
    assert_eq!(spell_name("Client 1"), "\"Client 1\"");
    assert_eq!(spell_time(Ms(15_000)), "15s");

    let parsed = parse("store S = 1\nA write +1\nalways S >= 0");
    let cast = &parsed.timeline.cast;
    let run = fencelab::run(&parsed.timeline);
    let texts: [String; 3] = [
        wording::time(Ms(180_000)),
        wording::met_goal(&parsed.goals()[0], cast, Lang::En),
        wording::event_without_tokens(&run.events[0], cast, Lang::Zh),
    ];
    assert!(texts.iter().all(|text| !text.is_empty()));
}
