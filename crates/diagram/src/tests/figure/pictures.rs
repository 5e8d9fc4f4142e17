//! What a figure's picture says on a phone, as a reader drags and switches.

use super::{FIRST, after, figure, outcome};
use crate::{
    controls::{Act, Figure, Fix, Gesture, Setting, Setup, steps},
    layout::FigureAxis,
    paint::{
        Grip,
        scene::{Scene, view},
    },
    story::Reveal,
    svg::markup,
};
use fencelab::{store::Policy, time::Ms, verdict::Impact, wording::Lang};
use fencelab_lesson::step_events;
use std::rc::Rc;

/// The width of a figure on a phone of 390 pixels.
const PHONE: f64 = 358.0;

const LAGGING: &str = "lock L tokens from 41\nstore S accepts token >= seen\n1s A acquire\n3s A pause 22s\n\
    4s A write \"a\"\n6s L failover losing 6s\n12s B acquire\n15s B write \"b\"";

fn drawn(figure: &Figure, lang: Lang) -> String {
    let scene = Scene {
        story: &figure.story,
        slider: &figure.slider,
        layout: &FigureAxis::of(figure).layout(&figure.story, PHONE),
        lang,
        grip: Grip::of(figure, lang, true),
        reveal: Reveal::All,
        spotlight: None,
        outdated_from: None,
        step_numbers: &steps::numbers(figure),
    };
    markup(&view(&scene))
}

fn words(svg: &str) -> Vec<&str> {
    let texts = svg.split("<text").skip(1).filter_map(|text| text.split(['>', '<']).nth(1));
    texts.collect()
}

fn count(figure: &Figure, part: &str) -> usize {
    words(&drawn(figure, Lang::En)).iter().filter(|said| said.contains(part)).count()
}

fn dragged(text: &str, value: u32) -> Rc<Figure> {
    after(figure(text), &[Act::Grip(Gesture::Set(Ms(value)))])
}

#[test]
fn a_grant_and_a_write_at_one_moment_have_their_numbers_in_two_lanes() {
    let text = FIRST.replace("12s", "11s");
    let steps = step_events(&text, &["B acquire", "B write"]).expect("they happen");
    let svg = drawn(&Figure::new(&text, Rc::new(Setup { steps, ..Setup::default() })), Lang::En);
    let (_, numbers) = svg.split_once("fl-case-numbers").expect("it's a case");
    let texts = numbers.split("<text").skip(1);
    let heights: Vec<f64> = texts.filter_map(|text| text.split('"').nth(3)?.parse().ok()).collect();
    assert!(heights[0] + 50.0 < heights[1], "{heights:?}");
}

#[test]
fn giving_up_is_green_only_if_somebody_writes() {
    let alone = "lock L lease 10s drag\nstore S\n0s A acquire\n3s A crash\n12s B acquire\n18s B check then write \"b\"";
    let relieved = &alone.replace("18s B", "12s B write \"b\"\n18s B");
    for (text, impact) in [(alone, Impact::Nothing), (relieved, Impact::Blocked)] {
        let short = dragged(text, 4_000);
        assert_eq!((outcome(&short), short.impact()), ("gave-up", impact));
        let bands = short.slider.bands(&short.story, short.end);
        let band = bands.iter().find(|band| band.contains(Ms(4_000))).expect("it's on the track");
        assert_eq!(band.impact(), impact);
    }
}

#[test]
fn a_backup_stays_before_its_restore() {
    for owner in ["L", "S"] {
        let text = format!(
            "lock L\nstore S accepts token > seen\n3s {owner} snapshot\n4s A acquire\n5s A write \"a\"\n\
             21s {owner} restore\n28s B acquire\n29s B write \"b\""
        );
        let position = |text: String, to| dragged(&text, to).handle().map(|handle| handle.at);
        assert_eq!(position(text.replace("3s", "3s drag"), 25_000), Some(Ms(21_000)));
        assert_eq!(position(text.replace("21s", "21s drag"), 0), Some(Ms(3_000)));
    }
}

#[test]
fn a_uuid_has_the_same_letters_in_the_picture_and_in_sentences() {
    let random = figure(&FIRST.replace("from 41", "uuid").replace("any", "token > seen"));
    assert_eq!(count(&random, "9e36"), 2, "on the lease and on the write");
    let svg = drawn(&random, Lang::En);
    assert!(svg.contains("token 9e36") && !svg.contains("2654"), "{svg}");
}

#[test]
fn every_band_has_a_word() {
    let object = "lock L\nstore Object = \"100\" accepts version = read\n0s A acquire\n2s A pause 18s drag\n3s A read\n\
        3s A write \"90\" from read delay 3s\n10s B acquire\n11s B read\n15s B write \"95\" from read\nfinally Object = 95";
    let restored = "lock L\nstore S accepts token >= seen\n0s S snapshot\n0s A acquire\n3s A pause 16s drag\n\
        4s A write \"a\"\n10s B acquire\n10s B raise\n13s S restore";
    for text in [object, restored, &format!("{restored}\n16s B raise")] {
        for lang in Lang::ALL {
            let svg = drawn(&figure(text), lang);
            let track = svg.split("fl-case-numbers").next().unwrap_or_default();
            let bands: Vec<_> = track.split("data-band").skip(1).map(words).collect();
            assert!(bands.len() > 2 && bands.iter().all(|band| band.len() == 1), "{bands:?}");
        }
    }
}

#[test]
fn a_rule_keeps_one_name_throughout_a_figure() {
    let solved = LAGGING.replace(" losing 6s", "");
    let fix =
        Fix { label: String::new(), text: solved.clone(), handle: None, has_own_slider: false };
    let lagging =
        Rc::new(Figure::new(LAGGING, Rc::new(Setup { fix: Some(fix), ..Setup::default() })));
    assert_eq!(count(&lagging, "≥ watermark"), 1);
    assert_eq!(count(&after(lagging, &[Act::Switch(Setting::Fixed(true))]), "≥ watermark"), 1);

    for (other, name) in [(Policy::Any, "rejects older"), (Policy::Greater, "≥ watermark")] {
        let accepts = Some(vec![other, Policy::GreaterOrEqual]);
        let with_buttons = Figure::new(&solved, Rc::new(Setup { accepts, ..Setup::default() }));
        assert_eq!(count(&with_buttons, name), 1, "{name}");
    }
}

#[test]
fn equal_tokens_are_not_out_of_order() {
    let lagging = figure(LAGGING);
    assert_ne!(count(&lagging, "same token twice"), 0);
    for (lang, wrong) in [(Lang::En, "out of order"), (Lang::Zh, "乱序")] {
        assert!(!drawn(&lagging, lang).contains(wrong));
    }
}

/// The lines beside the track. `lock L` and `store S` leave them the narrowest column there is.
fn track_name(lines: &str, lang: Lang) -> Vec<String> {
    let svg = drawn(&figure(&format!("lock L\nstore S\n{lines}")), lang);
    let (_, name) = svg.split_once("fl-track-name").expect("it has a track");
    let (name, _) = name.split_once("</g>").expect("the name ends");
    words(name).into_iter().map(str::to_owned).collect()
}

#[test]
fn a_track_says_what_its_slider_sets() {
    for (dragged, english, chinese) in [
        ("2s A pause 18s drag", "A wakes up at", "A醒来的时刻"),
        ("2s drag A pause 18s", "A is paused at", "A暂停的时刻"),
        ("2s drag A crash", "A crashes at", "A崩溃的时刻"),
        ("2s drag B acquire", "B asks for the lock at", "B申请锁的时刻"),
        ("2s drag A renew", "A renews the lock at", "A续期的时刻"),
        ("2s drag A release", "A unlocks at", "A释放锁的时刻"),
        ("2s drag A raise", "A raises the fence at", "A抬高水位的时刻"),
        ("2s drag A check then write \"b\"", "A checks the lock at", "A检查锁的时刻"),
        ("2s A write \"b\" delay 3s drag", "write arrives at", "写入送达的时刻"),
        ("2s drag L failover", "failover at", "主从切换的时刻"),
    ] {
        let lines = format!("0s A acquire\n{dragged}\n5s A write \"a\"");
        assert_eq!(track_name(&lines, Lang::En).join(" "), english);
        assert_eq!(track_name(&lines, Lang::Zh).concat(), chinese);
    }
}

#[test]
fn a_long_name_leaves_a_track_its_verb() {
    let who = "\"the nightly billing worker of the second region\"";
    let lines = format!("0s {who} acquire\n2s {who} pause 18s drag\n5s {who} write \"a\"");
    for (lang, end) in [(Lang::En, "wakes up at"), (Lang::Zh, "醒来 的时刻")] {
        let name = track_name(&lines, lang);
        assert!(name.len() <= 4 && name.join(" ").ends_with(end), "{name:?}");
    }
}

#[test]
fn a_band_says_what_became_of_the_write() {
    // A long pause makes the last band wide enough for its longer words.
    let late = FIRST.replace("pause 7s", "pause 25s drag");
    let fenced = late.replace("any", "token > seen");
    let checked = late.replace("A write", "A check then write");
    for (text, word) in [(fenced, "write rejected"), (checked, "write skipped")] {
        let svg = drawn(&figure(&text), Lang::En);
        let said = words(&svg);
        assert!(said.contains(&word), "{said:?}");
    }
}

#[test]
fn writes_of_one_value_to_two_stores_share_a_label_or_name_their_stores() {
    let text =
        "store ledger\nstore mail\n2s A write \"sent\" to mail\n9s A write \"sent\" to ledger";
    assert_eq!(["→ mail", "→ ledger"].map(|store| count(&figure(text), store)), [1, 1]);
    let at_once = figure(&text.replace("9s", "2s"));
    assert_eq!(["“sent”", "→"].map(|part| count(&at_once, part)), [1, 0]);
}
