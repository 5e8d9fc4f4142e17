//! Times and lanes have their places.

use super::*;
use fencelab::{
    ids::{ClientId, LockId, RowId, StoreId},
    timeline::parse,
};

fn seed(width: f64) -> Layout {
    let parsed = parse(include_str!("../../../../tests/timelines/ok/seed.tl"));
    let run = fencelab::run(&parsed.timeline);
    Layout::new(&parsed, &run, View::whole(width), Ms(31_000))
}

#[test]
fn time_and_place_are_each_others_inverse() {
    let layout = seed(720.0);
    for ms in [0, 1_000, 9_999, 31_000] {
        assert_eq!(layout.time(layout.x(Ms(ms))), i64::from(ms));
    }
    assert!(layout.time(0.0) < 0, "the margin lies before the beginning");
}

#[test]
fn lanes_go_from_the_lock_over_the_clients_to_the_store() {
    let lanes: Vec<Lane> = seed(720.0).strips.iter().map(|strip| strip.lane).collect();
    assert_eq!(
        lanes,
        [
            Lane::Lock(LockId(0)),
            Lane::Client(ClientId(0)),
            Lane::Client(ClientId(1)),
            Lane::Row(StoreId(0), RowId(0)),
        ]
    );
}

#[test]
fn numbers_on_the_axis_never_collide() {
    for width in [280.0, 390.0, 720.0, 1_200.0] {
        let layout = seed(width);
        let ticks = layout.ticks(52.0);
        assert!(ticks.len() >= 3, "{width}: {ticks:?}");
        let xs: Vec<f64> = ticks.iter().map(|tick| layout.x(*tick)).collect();
        assert!(xs.windows(2).all(|pair| pair[1] - pair[0] >= 51.9), "{width}: {ticks:?}");
    }
}

#[test]
fn a_crowded_picture_is_wider_than_its_place_and_only_what_is_near_is_seen() {
    let lines: String = (0..500).map(|n| format!("{n}s A acquire\n")).collect();
    let parsed = parse(&format!("lock L lease 500ms\n{lines}"));
    let run = fencelab::run(&parsed.timeline);
    let view = View { left: 2_000.0, ..View::whole(720.0) };
    let layout = Layout::new(&parsed, &run, view, run.end);
    assert!(layout.scrolls() && layout.width > 5_000.0, "{}", layout.width);
    assert!(!layout.is_near(Ms::ZERO) && !layout.is_near(run.end));
    assert!(layout.ticks(52.0).len() < 25, "numbers out of view are not drawn");
    assert!(!seed(720.0).scrolls() && seed(720.0).is_near(Ms(31_000)));
}

#[test]
fn a_picture_is_no_wider_for_what_happens_at_one_moment() {
    let parsed = parse(&format!("lock L\n{}", "0s L restore\n0s A acquire\n".repeat(500)));
    let run = fencelab::run(&parsed.timeline);
    assert!(run.events.len() > 1_000);
    assert!(!Layout::new(&parsed, &run, View::whole(720.0), run.end).scrolls());
}

#[test]
fn of_a_shape_that_goes_on_beyond_the_view_little_more_is_drawn_than_is_seen() {
    let text = "lock L lease 24h\n0s A acquire\n";
    let parsed = parse(text);
    let run = fencelab::run(&parsed.timeline);
    let view = View { left: 50_000.0, zoom: 200.0, ..View::whole(720.0) };
    let layout = Layout::new(&parsed, &run, view, run.end);
    let (from, to) = layout.trimmed(22.0, 140_000.0);
    assert!(from < 49_880.0 && 50_840.0 < to && to - from < 2_000.0, "{from} to {to}");
    assert_eq!((from - 22.0) % 7.0, 0.0, "the dashes do not move when it is scrolled");
    assert_eq!(layout.trimmed(50_100.0, 50_200.0), (50_100.0, 50_200.0));
    let [x1, y1, x2, y2] = layout.trimmed_line([0.0, 0.0, 100_000.0, 100.0]);
    assert!((y1 - x1 / 1_000.0).abs() < 0.01 && (y2 - x2 / 1_000.0).abs() < 0.01);
}

#[test]
fn a_lane_holds_its_jobs() {
    let parsed = parse("lock L\nA acquire\nA work 5s\nB acquire\n");
    let run = fencelab::run(&parsed.timeline);
    let figure = Layout::of_figure(&parsed, &run, 360.0, &Axis::WithTrack(run.end), None);
    let editor = Layout::new(&parsed, &run, View::whole(720.0), run.end);
    for layout in [figure, editor] {
        let worker = Lane::Client(ClientId(0));
        let below_job = layout.y(worker) + strips::BAR / 2.0 + strips::JOB;
        assert!(layout.strip(worker).is_some_and(|strip| below_job < strip.bottom));
    }
}

#[test]
fn a_chinese_character_is_wider_than_a_latin_one() {
    assert!(text_width("暂停", 10.0) > text_width("ab", 10.0));
    assert!(text_width("“", 10.0) > text_width("'", 10.0), "a Chinese font may draw it");
}
