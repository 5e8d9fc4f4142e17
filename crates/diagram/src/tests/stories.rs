//! Anybody's story is drawn truthfully, at any width.

use crate::{
    controls::{Slider, pick_slider},
    layout::{Axis, Layout},
    paint::{Canvas, view},
    story::{Reveal, Story},
    svg::markup,
};
use fencelab::{edit::drag::HandleKind, pick, time::Ms, wording::Lang};
use proptest::{collection::vec, prelude::*, sample::select, test_runner::RngSeed};

/// The width of a figure on a phone of 390 pixels.
const PHONE: f64 = 358.0;

fn figure(text: &str, width: f64, lang: Lang) -> String {
    let story = Story::with_names(text, &[]);
    assert!(story.parsed.is_readable(), "{text}");
    let axis = Axis::Moments(Reveal::All.moments(&story.run));
    let layout = Layout::of_figure(&story.parsed, &story.run, width, &axis, None);
    let shape = view(&Canvas::new(&story, &Slider::default(), &layout, lang, Reveal::All));
    markup(&shape)
}

/// What its `text` elements say, as markup.
fn words(svg: &str) -> Vec<&str> {
    let texts = svg.split("</text>").filter_map(|text| text.rsplit_once('>'));
    texts.map(|(_, words)| words).collect()
}

fn case(name: &str) -> String {
    let path = format!("{}/../../tests/cases/stories/{name}.runs.tl", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(path).expect("it's a case")
}

#[test]
fn the_axis_ends_with_the_story_and_keeps_its_minutes() {
    let crash = Story::with_names(&case("long-crash"), &[]);
    assert_eq!(Reveal::All.moments(&crash.run).last(), Some(&Ms(91_000)));
    assert!(crash.axis_end() < Ms(100_000));
    assert!(words(&figure(&case("long-crash"), 720.0, Lang::En)).contains(&"down for 10m"));
    let in_seconds = case("long-crash").replace("10m", "600s");
    assert!(words(&figure(&in_seconds, 720.0, Lang::En)).contains(&"down for 600s"));
    let svg = figure(&case("quoted-names"), 720.0, Lang::En);
    assert!(svg.contains("paused 7m") && words(&svg).contains(&"7m30s"), "{:?}", words(&svg));
}

#[test]
fn a_client_that_deletes_anothers_lock_says_so() {
    let text = "lock L\n0s A acquire\n11s B acquire\n15s A release unchecked";
    assert!(words(&figure(text, PHONE, Lang::En)).iter().any(|said| said.starts_with("deletes B")));
}

#[test]
fn a_delete_that_finds_no_lock_is_not_called_a_failure() {
    let text = "lock L\n0s A acquire\n15s A release unchecked";
    assert!(words(&figure(text, PHONE, Lang::En)).contains(&"no lock to delete"));
    assert!(
        words(&figure(&text.replace(" unchecked", ""), PHONE, Lang::En)).contains(&"release fails")
    );
}

#[test]
fn a_write_that_bypasses_a_gateway_says_so() {
    let scene = "store Proxy forwards to Db\nstore Db\n1s A write \"a\" to Proxy\n";
    assert!(!words(&figure(scene, PHONE, Lang::En)).contains(&"bypassed"));
    let direct = format!("{scene}5s B write \"b\" to Db");
    assert!(words(&figure(&direct, PHONE, Lang::En)).contains(&"bypassed"));
}

#[test]
fn a_write_at_the_end_of_a_job_moves_with_that_end() {
    let slow = "lock L lease 45s\nstore S\n0s A acquire\n2s A work 55s\n46s B acquire\n50s B write \"b\"\n57s A write \"a\"";
    let slider = pick_slider(&Story::with_names(slow, &[]));
    assert_eq!(slider.handle().map(|id| id.kind), Some(HandleKind::JobEnd));
    assert!(words(&figure(slow, PHONE, Lang::En)).contains(&"job, 55s"));
}

#[test]
fn only_words_that_are_nearer_to_another_dot_point_to_their_own() {
    let pointers = |text: &str| figure(text, PHONE, Lang::En).matches("fl-pointer").count();
    assert_eq!(pointers("lock L\nstore S\n0s A acquire\n4s A renew\n8s A release"), 0);
    assert!(
        pointers(
            "lock L\nstore S = 1\n0s A acquire\n1s A read\n2s A renew\n3s A write \"a long value\"\n4s A release\n5s A acquire\n6s A read\n7s A release"
        ) > 0
    );
}

#[test]
fn harm_that_is_named_below_an_earlier_value_points_to_its_own() {
    let pointers = |text: &str| {
        let svg = figure(text, PHONE, Lang::En);
        svg.split_once("fl-harm-part").map(|(_, harm)| harm.matches("fl-pointer").count())
    };
    let late = "lock L lease 30s\nstore S = 0\n0s A acquire\n1s A work 50s\n31s B acquire\n32s B work 25s\n\
                51s A write +1 key \"k\"";
    assert_eq!(pointers(&format!("{late}\n68s B write +1 key \"k\"")), Some(1));
    assert_eq!(pointers("lock L\nstore S\n0s A acquire\n11s A write \"a\""), Some(0));
}

#[test]
fn a_third_charge_is_not_labelled_as_the_second() {
    let thrice = "store Card = 0\n0s A write +5\n3s A retry\n6s A retry";
    let svg = figure(thrice, PHONE, Lang::En);
    assert!(words(&svg).contains(&"applied again") && !words(&svg).contains(&"applied twice"));
}

#[test]
fn a_row_of_denials_has_one_label_with_their_count() {
    let stuck =
        "lock L lease 1h\n0s A acquire\n5s A crash\n1m B acquire\n2m B acquire\n3m B acquire";
    let svg = figure(stuck, PHONE, Lang::En);
    let denials: Vec<_> = words(&svg).into_iter().filter(|said| said.contains("denied")).collect();
    assert_eq!(denials, ["lock denied ×3"]);
    assert_eq!(svg.matches("fl-pointer").count(), 2, "to the first dot and to the last");
}

#[test]
fn a_write_at_the_end_of_a_partition_moves_with_that_end() {
    let cut = "lock L\nstore S\n0s A acquire\n2s A partition from L\n12s B acquire\n13s B write \"b\"\n18s drag A heal\n18s A write \"a\"";
    let slider = pick_slider(&Story::with_names(cut, &[]));
    assert_eq!(slider.handle().map(|id| id.line), Some(6));
}

type Name = fn(Lang) -> &'static str;

/// Each fault, with a part of its name.
const FAULTS: &[(&str, Name)] = &[
    ("\"the lock\" failover losing 5s", |lang| pick!(lang, zh: "主从切换", en: "failover")),
    ("\"the lock\" clock +10s", |lang| pick!(lang, zh: "时钟+10s", en: "clock +10s")),
    ("\"the lock\" reset", |lang| pick!(lang, zh: "重置", en: "reset")),
    ("Redlock node 4 crash 1s", |lang| pick!(lang, zh: "节点4崩溃", en: "node 4 down")),
    ("Redlock node 5 crash 1s", |lang| pick!(lang, zh: "节点5崩溃", en: "node 5 down")),
    ("Redlock node 3 clock +20s", |lang| pick!(lang, zh: "时钟+20s", en: "clock +20s")),
    ("FileServer restore", |lang| pick!(lang, zh: "恢复备份", en: "restored")),
    ("FileServer restart", |lang| pick!(lang, zh: "重启", en: "restart")),
    ("pod-a partition from \"the lock\"", |lang| pick!(lang, zh: "断网", en: "cut off")),
    ("pod-a clock +30s", |lang| pick!(lang, zh: "时钟+30s", en: "clock +30s")),
];

const STEPS: &[&str] = &[
    "pod-a acquire \"the lock\"",
    "\"Client 2\" acquire \"the lock\"",
    "\"Client 2\" acquire Redlock",
    "\"Client 2\" pause 12s",
    "pod-a write \"replicas=3\" under \"the lock\"",
    "\"Client 2\" write \"replicas=5\" under \"the lock\" delay 3s",
    "\"Client 2\" read",
];

proptest! {
    #![proptest_config(ProptestConfig { cases: 96, rng_seed: RngSeed::Fixed(68), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn names_notes_and_causes_are_never_dropped(
        steps in vec((0..40u32, select(STEPS), any::<bool>()), 2..8),
        faults in vec((0..40u32, select(FAULTS)), 1..4),
        width in select(&[PHONE, 500.0, 720.0][..]),
    ) {
        let mut text = "lock \"the lock\"\nlock Redlock on 5 nodes\nstore FileServer accepts token >= seen\n".to_owned();
        let mut wanted = vec!["FileServer".to_owned()];
        for (place, (at, step, has_note)) in steps.into_iter().enumerate() {
            let note = if has_note { format!("note \"a remark that is long enough to take more than one line{place}\"") } else { String::new() };
            text += &format!("{at}s {step} {note}\n");
            wanted.extend(has_note.then(|| format!("line{place}")));
        }
        text.extend(faults.iter().map(|(at, (fault, _))| format!("{at}s {fault}\n")));
        for lang in Lang::ALL {
            let svg = figure(&text, width, lang);
            let causes = faults.iter().map(|(_, (_, name))| name(lang));
            for part in wanted.iter().map(String::as_str).chain(causes) {
                prop_assert!(words(&svg).iter().any(|said| said.contains(part)), "no “{}” in\n{}", part, text);
            }
        }
    }
}
