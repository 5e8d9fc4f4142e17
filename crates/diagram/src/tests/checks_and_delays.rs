//! The picture shows a program's checks, and a lock's delay.

use crate::{
    controls::{Figure, Setup},
    layout::FigureAxis,
    paint::{
        Grip,
        scene::{Scene, view},
    },
    story::{Frame, Reveal},
    svg::markup,
};
use fencelab::{
    explore::{Options, report},
    program::Document,
    time::Ms,
    timeline::parse,
    wording::Lang,
};
use std::{ops::ControlFlow, rc::Rc};

const CHECKS_FIRST: &str =
    "lock L lease 10s\nstore S\nworker A, B:\n  acquire\n  check\n  if granted: write \"x\"";

const DELAYED: &str = "lock L lease 12s lock-delay 20s drag\nstore S\n0s A acquire\n\
    2s A write \"a\" delay 40s\n33s B acquire\n35s B check then write \"b\"";

fn drawn(text: &str, setup: Setup, reveal: Reveal, width: f64, lang: Lang) -> String {
    let figure = Figure::new(text, Rc::new(setup));
    markup(&view(&Scene {
        story: &figure.story,
        slider: &figure.slider,
        layout: &FigureAxis::of(&figure).layout(&figure.story, width),
        lang,
        grip: Grip::of(&figure, lang, false),
        reveal,
        spotlight: None,
        outdated_from: None,
        step_numbers: &[],
    }))
}

fn whole(text: &str) -> String {
    drawn(text, Setup::default(), Reveal::All, 720.0, Lang::En)
}

fn count(svg: &str, words: &str) -> usize {
    svg.matches(&format!(">{words}</text>")).count()
}

fn counterexample(program: &str) -> String {
    let go_on = &mut |_| ControlFlow::Continue(());
    let report = report(&parse(program), Options::default(), go_on).expect("it's a program");
    report.broken[0].text.clone()
}

fn in_turn(program: &str) -> String {
    Document::parse(program).program().expect("it's a program").in_turn()
}

#[test]
fn a_counterexample_shows_that_the_check_passed_before_the_pause() {
    let text = counterexample(CHECKS_FIRST);
    assert!(text.contains("at 1s  # A check: granted\n2s   A pause"), "{text}");
    for (lang, passed) in [(Lang::En, "check: still mine"), (Lang::Zh, "查锁：还在")] {
        for width in [358.0, 720.0] {
            let svg = drawn(&text, Setup::default(), Reveal::All, width, lang);
            assert_eq!(count(&svg, passed), 2, "{svg}");
        }
    }
}

#[test]
fn a_check_is_drawn_whatever_its_answer_and_its_workers_name() {
    let text = in_turn("lock L\nworker \"pod 1\":\n  acquire\n  check\n  work 20s\n  check");
    let names = vec![("pod 1".to_owned(), "leader".to_owned())];
    let svg = drawn(&text, Setup { names, ..Setup::default() }, Reveal::All, 720.0, Lang::En);
    assert_eq!(count(&svg, "check: still mine"), 1, "{svg}");
    assert_eq!(count(&svg, "check: not mine"), 1, "{svg}");

    let turned_away = in_turn("lock L queue\nworker A, B:\n  try acquire\n  if denied: mint");
    assert_eq!(count(&whole(&turned_away), "lock denied"), 1);
}

#[test]
fn a_check_is_not_drawn_before_its_time_or_once_it_is_untrue() {
    let text = "lock L lease 10s\n0s A acquire\nexpect L holder = A at 4s  # A check: granted\n5s A pause 9s";
    let passed = |svg: String| count(&svg, "check: still mine");
    assert_eq!(passed(whole(text)), 1);
    assert_eq!(passed(whole(&text.replace("lease 10s", "lease 3s"))), 0);
    assert_eq!(passed(whole(&text.replace("5s A pause", "2s A pause"))), 0);
    assert_eq!(passed(whole(&text.replace("A check: granted", "A holds it"))), 0);

    for (now, wanted) in [(3_000, 0), (4_000, 1)] {
        let so_far = Reveal::SoFar(Frame { now: Ms(now), told: 1, travelled: 0.0 });
        assert_eq!(passed(drawn(text, Setup::default(), so_far, 720.0, Lang::En)), wanted);
    }
}

#[test]
fn a_lock_delay_has_its_name_and_its_length() {
    let queued = DELAYED.replace("drag", "drag queue").replace("33s", "25s");
    let short = DELAYED.replace("20s", "2s");
    for (text, length) in [(DELAYED, "20s"), (&queued, "20s"), (&short, "2s")] {
        for (lang, name) in [(Lang::En, "lock delay "), (Lang::Zh, "锁延迟")] {
            for width in [358.0, 720.0] {
                let svg = drawn(text, Setup::default(), Reveal::All, width, lang);
                assert_eq!(count(&svg, &format!("{name}{length}")), 1, "{svg}");
            }
        }
    }
}

#[test]
fn no_lock_delay_follows_a_release() {
    let released = DELAYED.replace("33s B", "5s A release\n33s B");
    assert!(!whole(&released).contains("fl-lock-delay"));
}

#[test]
fn the_slider_of_a_setting_reads_its_length() {
    let steps = "2s A acquire\n3s A write \"a\" to S\n40s B acquire";
    for scene in [
        "lock L lease 12s lock-delay 7s drag\nstore S",
        "lock L lease 7s drag\nstore S",
        "lock L\nstore S accepts token > seen gap 7s drag",
        "lock L\nstore S forwards to Db after 7s drag\nstore Db",
    ] {
        let svg = whole(&format!("{scene}\n{steps}"));
        let (_, thumb) = svg.split_once("fl-thumb").expect(scene);
        assert_eq!(count(thumb, "7\u{a0}s"), 1, "{scene}: {thumb}");
    }
}
