//! The picture tells what the run did.

use super::{Canvas, view};
use crate::{
    controls::Slider,
    layout::{Axis, Layout},
    story::{Reveal, Story, lane_of},
    svg::markup,
};
use fencelab::{sim::EventKind, store::Reason, wording::Lang};
use std::{collections::BTreeSet, fs, path::Path};

const LATE: &str = "lock L lease 10s tokens from 41\nstore S accepts token >= seen\n0s A acquire\n\
    1s A pause 18s\n2s A write \"price 90\"\n11s B acquire\n13s B write \"price 95\"\n";

fn layout(story: &Story) -> Layout {
    let axis = Axis::Moments(Reveal::All.moments(&story.run));
    Layout::of_figure(&story.parsed, &story.run, 700.0, &axis, None)
}

fn drawn(text: &str) -> String {
    svg_of(&Story::with_names(text, &[]), Lang::En, Reveal::All)
}

fn svg_of(story: &Story, lang: Lang, reveal: Reveal) -> String {
    markup(&view(&Canvas::new(story, &Slider::default(), &layout(story), lang, reveal)))
}

#[track_caller]
fn assert_says(text: &str, all: &[&str]) {
    let svg = drawn(text);
    for words in all {
        assert!(svg.contains(&format!(">{words}</text>")), "no “{words}” in {svg}");
    }
}

#[test]
fn a_stale_write_is_rejected_with_its_reason() {
    let labels = ["lock", "A holds it, token 41", "expires", "write “price 90”", "price 95"];
    assert_says(LATE, &labels);
    assert_says(LATE, &["watermark 42", "rejected: 41 &lt; 42"]);
}

#[test]
fn a_question_hides_the_rejection() {
    let story = Story::with_names(LATE, &[]);
    let mut events = story.run.events.iter();
    let rejection = events.find(|event| matches!(event.kind, EventKind::WriteRejected { .. }));
    let question = Reveal::Before(rejection.expect("A's write is rejected").id);

    for lang in [Lang::Zh, Lang::En] {
        assert!(svg_of(&story, lang, Reveal::All).contains("41 &lt; 42"));
        assert!(!svg_of(&story, lang, question).contains("41 &lt; 42"));
    }
}

#[test]
fn a_store_that_checks_nothing_has_no_water_and_loses_a_write() {
    let unchecked = LATE.replace("token >= seen", "any");
    assert_says(&unchecked, &["ignores tokens", "B's write is lost"]);
    let svg = drawn(&unchecked);
    assert!(!svg.contains("\"fl-water\"") && !svg.contains("fl-token"));
    let values: Vec<&str> =
        svg.split("<g data-colour=\"").filter(|g| g.contains("fl-value")).collect();
    assert!(values[0].starts_with('1') && values[0].contains("line-through"), "B's is crossed out");
    assert!(values[1].starts_with('0') && !values[1].contains("line-through"));
}

#[test]
fn a_restore_lowers_the_water() {
    let restored = format!("{LATE}5s S snapshot\n16s S restore");
    assert_says(&restored, &["backup", "restored", "42", "gone", "41"]);
}

#[test]
fn a_token_that_is_not_higher_gets_its_cause() {
    let wraps = LATE.replace("from 41", "from 255 bits 8 wrap").replace("pause 18s", "pause 1s");
    assert_says(&wraps, &["the counter overflows"]);
    assert_says(&wraps.replace("wrap", "epoch"), &["number 0 of a new epoch"]);
}

#[test]
fn a_payment_that_is_made_twice_is_not_lost() {
    let twice = "lock L lease 10s\nstore S\n0s A acquire\n2s A write \"10\" key \"k\" delay 11s\n\
        11s B acquire\n12s B write \"10\" key \"k\"";
    assert_says(twice, &["applied twice"]);
    assert!(!drawn(twice).contains("line-through"));
}

#[test]
fn an_answer_never_lies_on_a_value() {
    let svg = drawn("store S = \"1\"\n1s A write -1 min 0\n2s B write -1 min 0");
    let y_of = |words: &str| -> f64 {
        let text = svg.split("<text").find(|text| text.contains(words)).expect(words);
        text.split('"').nth(3).and_then(|y| y.parse().ok()).expect("its y")
    };
    assert!(y_of("not enough</text>") < y_of(">0</text>") - 19.0);
}

#[test]
fn writes_in_a_row_lose_their_verb_rather_than_their_place() {
    let writes: Vec<String> = (1..=7).map(|at| format!("{at}s A write \"price 9{at}\"")).collect();
    let svg = drawn(&format!("lock L\nstore S\n0s A acquire\n{}", writes.join("\n")));
    let labels: Vec<&str> = svg.split("<text").filter(|text| text.contains("fl-word")).collect();
    let heights: BTreeSet<_> = labels.iter().map(|label| label.split('"').nth(3)).collect();
    assert_eq!((labels.len(), heights.len()), (7, 1), "{labels:?}");
}

#[test]
fn only_jobs_that_overlap_get_a_band() {
    let overlap = "lock L lease 10s\n0s A acquire\n0s A work 20s task mail\n\
        11s B acquire\n11s B work 20s task mail";
    assert_says(overlap, &["both at work"]);
    assert!(drawn(overlap).contains("fl-overlap"));

    let in_turn = drawn(&overlap.replace("20s", "4s"));
    assert!(!in_turn.contains("fl-overlap") && !in_turn.contains("both at work"));
}

#[test]
fn a_job_keeps_its_name_where_its_bar_is_too_short() {
    let name = "send_the_monthly_report_to_all_customers";
    let svg = drawn(&format!("{LATE}14s B work 1s task {name}"));
    assert!(svg.contains(name), "{svg}");
}

#[test]
fn a_store_that_compares_uuids_does_not_claim_to_know_the_older() {
    assert_says(LATE, &["rejects older tokens"]);
    assert_says(&LATE.replace("tokens from 41", "tokens uuid"), &["rejects lower UUIDs"]);
}

#[test]
fn tokens_that_are_long_or_have_no_order_mislead_nobody() {
    let long = LATE.replace("from 41", "from 9223372036854769999");
    assert_says(&long, &["…9999", "watermark …0000", "rejected: token too low"]);
    let svg = drawn(&LATE.replace("from 41", "uuid"));
    assert!(!svg.contains("\"fl-water\"") && svg.contains("UUID"), "{svg}");
}

#[test]
fn each_kind_of_step_has_its_word() {
    let start = "lock L lease 60s tokens from 1\nstore S = \"5\" accepts token >= seen + key\n0s A acquire\n";
    for (steps, words) in [
        (
            "5s A write \"x\" key \"k\" reply lost\n10s A retry",
            &["reply lost", "retry [k]", "done before: not repeated"][..],
        ),
        ("5s A write \"x\" key \"k\" lost", &["request lost"]),
        ("5s A release lost", &["request lost"]),
        ("5s A check then write +2 key \"k\" after 9s", &["+2 [k]"]),
        (
            "5s A read\n10s A raise\n15s A renew\n20s A release",
            &["read: “5”", "raise", "renew", "release"],
        ),
        ("5s B acquire\n10s A work 5s\n20s A crash 9s", &["lock denied", "job, 5s", "down for 9s"]),
    ] {
        assert_says(&format!("{start}{steps}"), words);
    }
    assert_says("lock L lease forever\n0s A acquire\n9s B acquire", &["A holds it, never expires"]);
}

/// In all timelines of the tests, a stale token is under the water that it was compared with.
#[test]
fn the_water_stands_where_the_store_says() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/timelines");
    let folders = fs::read_dir(root).expect("it's there").flatten();
    let files =
        folders.flat_map(|folder| fs::read_dir(folder.path()).into_iter().flatten().flatten());
    let mut count = 0;
    for path in files.map(|file| file.path()).filter(|path| path.extension() == Some("tl".as_ref()))
    {
        let story = Story::with_names(&fs::read_to_string(&path).unwrap_or_default(), &[]);
        let (layout, slider) = (layout(&story), Slider::default());
        let canvas = Canvas::new(&story, &slider, &layout, Lang::En, Reveal::All);
        for event in &story.run.events {
            let tank = canvas.tanks.iter().find(|tank| tank.is_for(lane_of(&event.kind)));
            if let (Some(tank), Some(Reason::Stale { seen }), Some(token)) =
                (tank, event.kind.rejected(), event.kind.token())
            {
                assert_eq!(tank.level_before(event.id), Some(seen), "{}", path.display());
                assert!(tank.y(token) > tank.y(seen), "{}", path.display());
                count += 1;
            }
        }
    }
    assert!(count > 50, "only {count} writes are stale");
}
