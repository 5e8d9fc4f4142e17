//! What a client does at the end of its pause moves with that end.

use fencelab::{
    edit::{
        drag::{Followers, Handle, HandleKind, handles},
        flip::flips,
    },
    run,
    time::Ms,
    timeline::{Parsed, parse},
    verdict::Impact,
};

const SCENE: &str = "lock L  lease 10s\nstore S\n0s A acquire\n";
const LATE: &str = "1s A pause 15s\n11s B acquire\n13s B write \"b\"\n16s A write \"a\"\n";

/// The handle of this kind on the line below the scene, with its followers.
fn grabbed(parsed: &Parsed, kind: HandleKind) -> (Handle, Followers) {
    let run = run(&parsed.timeline);
    let mut all = handles(&parsed.timeline, &run).into_iter();
    let handle = all.find(|it| (it.kind, it.line) == (kind, 3)).expect("it has that handle");
    (handle, Followers::of(&parsed.timeline, &run, &handle))
}

/// The lines after one drag through these numbers of seconds.
fn dragged(lines: &str, kind: HandleKind, way: &[u32]) -> String {
    let mut parsed = parse(&[SCENE, lines].concat());
    let (_, followers) = grabbed(&parsed, kind);
    for seconds in way {
        let edit = followers.edit(&parsed, &grabbed(&parsed, kind).0, Ms(seconds * 1_000));
        parsed = parse(&edit.apply(parsed.text()));
    }
    parsed.text()[SCENE.len()..].to_owned()
}

#[test]
fn only_that_clients_lines_at_the_end_move() {
    for (lines, shorter) in [
        (LATE, &*LATE.replace("15s", "2s").replace("16s", "3s")),
        ("1s A crash 15s\n16s A acquire", "1s A crash 2s\n3s A acquire"),
        ("1s A pause 15s\n+15s A read", "1s A pause 2s\n+2s A read"),
        ("1s A pause 15s\n16s A read\n+0s A release", "1s A pause 2s\n3s A read\n+0s A release"),
        ("1s A pause 15s\n16s A read\n16s A release", "1s A pause 2s\n3s A read\n3s A release"),
        ("1s A pause 15s\n16s B read\n17s A read", "1s A pause 2s\n16s B read\n17s A read"),
        ("1s A pause 15s\n2s A read", "1s A pause 2s\n2s A read"),
    ] {
        assert_eq!(dragged(lines, HandleKind::PauseEnd, &[2]), shorter);
    }
}

#[test]
fn they_also_move_with_the_whole_pause() {
    assert_eq!(
        dragged("1s A pause 15s\n16s A read", HandleKind::Start, &[3]),
        "3s A pause 15s\n18s A read"
    );
    assert_eq!(
        dragged("1s A pause 15s\n+15s A read", HandleKind::Start, &[3]),
        "3s A pause 15s\n+15s A read"
    );
}

#[test]
fn a_drag_there_and_back_picks_up_no_other_line() {
    let lines = format!("{LATE}20s A release\n");
    assert_eq!(dragged(&lines, HandleKind::PauseEnd, &[19, 30, 0, 15]), lines);
}

#[test]
fn the_track_has_the_outcomes_that_dragging_gives() {
    let parsed = parse(&[SCENE, LATE].concat());
    let (handle, followers) = grabbed(&parsed, HandleKind::PauseEnd);
    let outcome = |value| {
        let text = followers.edit(&parsed, &handle, value).apply(parsed.text());
        run(&parse(&text).timeline).outcome
    };
    let flips = flips(&parsed, &run(&parsed.timeline), &handle, &followers);
    for flip in &flips {
        assert_eq!([flip.value.minus(Ms(1)), flip.value].map(outcome), [flip.before, flip.after]);
    }
    let first_harm = flips.iter().find(|flip| flip.after.impact() == Impact::Harm);
    assert_eq!(first_harm.map(|flip| flip.at), Some(Ms(13_000)), "when B has written");
}
