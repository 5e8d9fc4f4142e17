//! The explorer agrees with the simulator: on every example it shows, and on the order in which each
//! fixture runs by itself.

use crate::support::fixtures;
use fencelab::{
    explore::{Answer, Explorer, Finding, Options, Problem, Remedy, Report, own_order, report},
    run,
    timeline::{ast::Property, parse},
    wording::{self, Lang},
};
use std::ops::ControlFlow;

const FOLDERS: [&str; 7] =
    ["crossed", "incidents", "misconceptions", "ok", "questions", "truths", "unmet"];

const SCENE: &str = "lock L  lease 10s  tokens from 41\nstore S  accepts token >= seen\n";

/// B writes what it made from an old read.
const OLD_READ: &str =
    "0s A acquire\n1s A write \"a\"\n10s B acquire\n11s B read\n12s B write \"b\" from read\n";

fn tried(text: &str, options: Options) -> Report {
    report(&parse(text), options, &mut |_| ControlFlow::Continue(())).expect("it has no errors")
}

fn remedy(text: &str) -> Remedy {
    let explorer = Explorer::new(Options::default());
    explorer.remedy(&parse(text), &mut |_| ControlFlow::Continue(())).expect("there's one")
}

fn violated(text: &str) -> Vec<Property> {
    let verdicts = run(&parse(text).timeline).verdicts;
    verdicts.iter().filter(|it| !it.holds()).map(|it| it.property).collect()
}

#[test]
fn an_old_read_loses_a_write_unless_the_watermark_is_raised_first() {
    let open = tried(&[SCENE, OLD_READ].concat(), Options::default());
    assert_eq!(open.answer, Answer::Broken);
    let example = "\n0s   A acquire\n1s   A pause 11s\n2s   A write \"a\"\n10s  B acquire\n\
        11s  B read\n13s  B write \"b\" from read\n";
    assert_eq!(open.broken[0].text, [SCENE, example].concat());
    let near = open.near.expect("there's one that works");
    assert_eq!(violated(&near.text), [Property::TwoBelieveTheyHold], "no store prevents that");
    let raised = OLD_READ.replace("11s B read", "11s B raise\n11s B read");
    let closed = tried(&[SCENE, &raised].concat(), Options::default());
    assert_eq!((closed.answer, closed.broken.len()), (Answer::Safe, 0));
    assert_eq!(closed.possible.len(), 2, "no fence knows who holds the lock, or who believes so");
}

#[test]
fn each_assumption_matters() {
    let text = "lock L  lease 10s\nstore S  accepts any\n\
        0s A acquire\n1s A write \"a\"\n2s A release\n3s B acquire\n4s B write \"b\"\n5s B release\n";
    let short = Options { short_pauses: true, ..Options::default() };
    assert_eq!(tried(text, short).answer, Answer::NothingToBreak);
    assert_eq!(tried(text, Options::default()).answer, Answer::Broken);
    assert_eq!(tried(text, Options { clocks_agree: false, ..short }).answer, Answer::Broken);
    let twice = "lock L  lease 10s\nstore S  accepts token >= seen\n\
        0s A acquire\n1s A write \"1\" delay 2s\n2s A write \"2\" delay 2s\n";
    assert_ne!(tried(twice, short).answer, Answer::Broken);
    assert_eq!(tried(twice, Options { in_order: false, ..short }).answer, Answer::Broken);
    let overtaken = tried(&twice.replace("\"2\" delay 2s", "\"2\""), short);
    assert_eq!((overtaken.answer, overtaken.options.in_order), (Answer::Broken, false));
}

#[test]
fn a_fault_can_break_what_is_safe_without_one() {
    // Where every grant is minted anew, a failover that forgets one gives out its token again.
    let text =
        [SCENE, "0s A acquire\n1s A write \"a\"\n10s B acquire\n11s B write \"b\"\n"].concat();
    assert_eq!(tried(&text, Options::default()).answer, Answer::Safe);
    let faulty = tried(&text, Options { faults: 1, ..Options::default() });
    let example = faulty.broken.iter().find(|it| it.text.contains("L failover losing "));
    assert!(example.is_some(), "{faulty:#?}");
}

#[test]
fn a_fix_is_safe_in_every_order() {
    let text = [SCENE, OLD_READ].concat();
    let fixed = remedy(&text);
    assert_eq!(fixed.text, text.replace("11s B read", "11s B raise\n11s B read"));
    // A raised watermark equals the token of the write that follows.
    for policy in ["any", "token > seen"] {
        let weaker = text.replace("token >= seen", policy);
        let both = remedy(&weaker);
        assert_eq!(both.text, fixed.text);
        let says = wording::remedy(&both, &parse(&weaker).timeline.cast, Lang::En);
        assert!(says.contains("S rejects older tokens") && says.contains("B raises"), "{says}");
    }
    let blind = text.replace(" from read", "").replace("11s B read\n", "");
    let checked = remedy(&blind.replace("token >= seen", "any"));
    assert_eq!(checked.text, blind, "the check is enough");
}

#[test]
fn nothing_can_break_where_nobody_does_anything() {
    for text in ["lock L\n", SCENE] {
        let tried = tried(text, Options { faults: 1, ..Options::default() });
        assert_eq!((tried.answer, tried.orders), (Answer::NothingToBreak, 1));
    }
}

#[test]
fn a_crash_can_come_between_a_check_and_its_write() {
    let text = [
        "lock L  lease 10s\nstore S  accepts any\nstore Mail  accepts any\n",
        "0s A acquire\n1s A write \"paid\" to S task order-7\n",
        "2s A check then write \"sent\" to Mail task order-7 after 1s\n",
        "5s A crash 2s\n",
    ];
    let text = text.concat();
    assert_eq!(violated(&text), []);
    let tried = tried(&text, Options::default());
    let broken: Vec<_> = tried.broken.iter().map(|it| it.problem).collect();
    assert_eq!(broken, [Problem::Property(Property::PartialEffect)]);
}

#[test]
fn what_overtakes_a_write_in_the_timeline_may_do_so_in_every_order() {
    for late in
        ["1s A write -1 copy after 3s\n2s A write +1\n", "1s A write -1 delay 3s\n2s A raise\n"]
    {
        let text = ["lock L\nstore S = \"5\"  accepts token > seen\n0s A acquire\n", late].concat();
        let tried = tried(&text, Options::default());
        assert!(!tried.options.in_order);
        assert_eq!(tried.broken[0].problem, Problem::Property(violated(&text)[0]));
    }
}

#[test]
fn an_answer_says_if_it_depends_on_what_writes_are_made_from() {
    let text = [SCENE, &OLD_READ.replace(" from read", "")].concat();
    let report = tried(&text, Options::default());
    assert_eq!(report.answer, Answer::Safe);
    assert_eq!(report.from_read.map(|unused| unused.text), Some([SCENE, OLD_READ].concat()));
}

#[test]
fn comparing_versions_is_enough_where_every_write_is_made_from_a_read() {
    let scene = "lock L\nstore S  accepts version = read\n";
    let of = |client, at| {
        format!(
            "{at}0s {client} acquire\n{at}1s {client} read\n{at}2s {client} write \"x\" from read\n"
        )
    };
    let text = [scene, &of("A", 0), &of("B", 1)].concat();
    let tried = tried(&text, Options::default());
    assert_eq!(tried.answer, Answer::Safe);
    assert!(
        tried.possible.iter().any(|it| it.problem == Problem::Property(Property::TokensRegressed))
    );
}

#[test]
fn a_search_that_was_stopped_proves_nothing() {
    let text = [SCENE, &OLD_READ.replace("11s B read", "11s B raise\n11s B read")].concat();
    let few = Options { states_max: 10, ..Options::default() };
    assert_eq!(tried(&text, few).answer, Answer::Stopped);
    let stopped = report(&parse(&text), Options::default(), &mut |_| ControlFlow::Break(()));
    assert_eq!(stopped.map(|it| it.answer), Some(Answer::Stopped));
}

#[test]
fn the_explorer_and_the_simulator_agree_on_every_fixture() {
    for (name, text) in FOLDERS.into_iter().flat_map(fixtures) {
        let parsed = parse(&text);
        assert_eq!(own_order(&parsed, &run(&parsed.timeline)), Some(violated(&text)), "{name}");
        for (faults, states_max) in [(0, 5_000), (1, 1_000)] {
            let report = tried(&text, Options { faults, states_max, ..Options::default() });
            assert!(report.answer != Answer::Stopped || report.states > states_max, "{name}");
            for Finding { problem, text, .. } in report.broken.iter().chain(&report.possible) {
                if let Problem::Property(property) = problem {
                    assert!(violated(text).contains(property), "{name}: {property} in\n{text}");
                }
            }
        }
    }
}

#[test]
fn what_the_own_run_loses_is_never_safe() {
    let text = include_str!("../cases/timelines/own-run-loses.broken.tl");
    assert_eq!(tried(text, Options::default()).answer, Answer::Broken);
}
