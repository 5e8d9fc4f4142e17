//! Stories in their authors' own words: names in quotes, titles and notes, and the fixes that lead to them.

use crate::{random, support::fixtures};
use fencelab::{
    edit::{
        drag::handles,
        taps::{Position, Tap, Taps},
    },
    explore::report,
    ids::ClientId,
    program::{Document, is_program},
    run,
    sim::EventKind,
    time::Ms,
    timeline::{Drag, Severity, complete, format, parse},
    wording::{self, Lang},
};
use proptest::{prelude::*, test_runner::RngSeed};
use std::{assert_matches, ops::ControlFlow};

/// The text after its suggested fixes, one at a time.
#[track_caller]
fn fixed(text: &str) -> String {
    let mut text = text.to_owned();
    for _ in 0..10 {
        let document = Document::parse(&text);
        let Some(found) = document.diagnostics().first() else { return text };
        let fix = found.fix.as_ref();
        assert!(fix.is_some(), "no fix for “{}” in:\n{text}", found.message(Lang::En));
        text = fix.expect("it's there").apply(&text);
    }
    unreachable!("the fixes don't end:\n{text}")
}

fn headline(text: &str) -> String {
    let parsed = parse(text);
    assert!(parsed.is_readable(), "{text}\n{:?}", parsed.diagnostics);
    let headline = fencelab::Headline::of(&parsed, &run(&parsed.timeline));
    wording::headline(&headline, &parsed.timeline.cast, Lang::En)
}

fn passes(text: &str) -> bool {
    let parsed = parse(text);
    parsed.is_readable() && run(&parsed.timeline).all_passed()
}

fn case(name: &str) -> String {
    let all = fixtures("../cases/stories");
    all.into_iter().find(|(path, _)| path.ends_with(name)).expect("it's a case").1
}

#[test]
fn each_case_has_its_labelled_result() {
    for (path, text) in fixtures("../cases/stories") {
        let document = Document::parse(&text);
        if path.ends_with(".runs.tl") {
            assert!(document.diagnostics().is_empty(), "{path}: {:?}", document.diagnostics());
        } else if path.ends_with(".warns.tl") {
            assert!(document.is_readable(), "{path}");
            assert!(document.diagnostics()[0].help(Lang::En).contains("from read"), "{path}");
        } else {
            assert!(passes(&fixed(&text)), "{path}");
        }
    }
}

#[test]
fn the_typed_cases_tell_the_story_that_was_meant() {
    for (name, says) in [
        ("kleppmann", "Client 1 overwrote Client 2's acknowledged write"),
        ("leader", "pod-a overwrote pod-b's acknowledged write"),
        ("failover", "A overwrote B's acknowledged write"),
        ("titled", "Storage rejected Client1's write"),
        ("crash", "FileServer rejected Primary's write"),
    ] {
        let said = headline(&fixed(&case(&format!("{name}.typed.tl"))));
        assert!(said.contains(says), "{name}: {said}");
    }
}

#[test]
fn a_fix_says_what_was_typed_in_the_language() {
    let scene = "lock L\nstore S\n";
    for (typed, meant) in [
        (
            "0s Client 1 acquire\nClient 1 write \"x\"",
            "0s \"Client 1\" acquire\n\"Client 1\" write \"x\"",
        ),
        ("Worker 1 acquire", "\"Worker 1\" acquire"),
        (
            "0s old leader: acquire\n1s lease of old leader expires",
            "0s \"old leader\": acquire\n1s lease of \"old leader\" expires",
        ),
        ("0s 客户端 1 加锁", "0s \"客户端 1\" acquire"),
        ("0s cron (eu-west) acquire", "0s \"cron (eu-west)\" acquire"),
        ("0s me@host acquire", "0s \"me@host\" acquire"),
        (
            "store Customer database = 5\nA read Customer database",
            "store \"Customer database\" = 5\nA read \"Customer database\"",
        ),
        ("lock order:42 lease 5s", "lock \"order:42\" lease 5s"),
        ("lock M ttl 5s", "lock M lease 5s"),
        ("A freezes for 30s", "A pause for 30s"),
        ("A GC pause 30s", "A pause 30s  note \"GC pause\""),
        ("A gets the lock\nA releases the lock", "A acquire\nA release"),
        ("A tries to acquire", "A acquire"),
        ("A read from S", "A read S"),
        ("A dies", "A crash"),
        ("A pause 1s\nA wakes up", "A pause 1s\nA resumes"),
        ("A write replicas=5 delay 1s", "A write \"replicas=5\" delay 1s"),
        ("A write new price to S", "A write \"new price\" to S"),
        ("A sets value = 3", "A write \"value = 3\""),
        ("A write S \"x\"", "A write \"x\" to S"),
        ("A acquire -> ok\nA write \"x\" -> ok", "A acquire -> granted\nA write \"x\" -> accepted"),
        ("A pause 1s \"GC\"", "A pause 1s note \"GC\""),
        ("A pause 1s (VM migration)", "A pause 1s note \"VM migration\""),
        ("A pause 1s note it's slow", "A pause 1s note \"it's slow\""),
        ("A write \"x\" -> rejected: old token", "A write \"x\" -> rejected  note \"old token\""),
        ("A acquire\nB acquire\n3s A note \"slow\"", "A acquire  note \"slow\"\nB acquire\n"),
        ("title Write skew", "title \"Write skew\""),
        ("ask: Who wins?", "ask: \"Who wins?\""),
        ("14:03 A acquire\n14:08:30 UTC B acquire", "0s A acquire\n5m30s B acquire"),
        ("23:59:58 A acquire\n00:00:01.5 B acquire", "0s A acquire\n3.5s B acquire"),
        ("lock R 5 nodes\nnode 3 crash 1s", "lock R on 5 nodes\nR node 3 crash 1s"),
        ("lock R nodes=3", "lock R on 3 nodes"),
        (
            "lock R on 5 nodes\n0s R nodes 4, 5 crash 1s",
            "lock R on 5 nodes\n0s R node 4 crash 1s\n+0s R node 5 crash 1s",
        ),
        (
            "5s A -> S: write 7\nNote over A: too late",
            "5s A write \"7\" to S  note \"too late\"\n# Note over A: too late",
        ),
    ] {
        assert_eq!(fixed(&format!("{scene}{typed}")), format!("{scene}{meant}"));
    }
}

#[test]
fn a_mistake_without_a_sure_fix_is_named() {
    for (text, zh, en) in [
        ("lock R on 5 nodes\nA acquire nodes 1,2,3", "所有节点", "asks all nodes"),
        ("lock R\nR node 3 crash 1s", "on 5 nodes", "on 5 nodes"),
        ("lock L\nL failover losing 2s drag renewing", "紧跟", "right behind"),
        ("store S\nS failover losing 2s", "S restore", "S restore"),
        ("lock L\n00:10 A acquire", "从开头算起", "since the start"),
    ] {
        let found = parse(text).diagnostics;
        assert_eq!((found.len(), &found[0].fix), (1, &None), "{text}");
        assert!(found[0].help(Lang::Zh).contains(zh), "{text}");
        assert!(found[0].help(Lang::En).contains(en), "{text}");
    }
}

#[test]
fn all_mistakes_come_in_one_round_and_each_only_once() {
    let parsed = parse(&case("kleppmann.typed.tl"));
    let messages: Vec<_> = parsed.diagnostics.iter().map(|found| found.message(Lang::En)).collect();
    assert_eq!(messages, ["the name `Client 1` needs quotes", "there's no action `GC pause`"]);
    assert_eq!(parsed.diagnostics[1].span.of(parsed.text()), "GC pause");

    assert_eq!(parse("lock L\n0 A acquire -> token=1\n11 B acquire").diagnostics.len(), 1);
    assert_eq!(
        parse("lock L\nA acquire -> token 1\n11s B acquire -> token 2").diagnostics.len(),
        1
    );

    let twice = "lock L\nA   aquire\nB   aquire";
    let found = parse(twice).diagnostics;
    assert_eq!(found.len(), 1);
    assert_eq!(
        found[0].fix.as_ref().expect("it's a typo").apply(twice).matches("acquire").count(),
        2
    );
    assert_eq!(format(twice), twice, "both lines are still unreadable");
}

#[test]
fn a_mermaid_diagram_becomes_a_timeline() {
    let diagram = "sequenceDiagram
    participant C1 as Client 1
    participant C2 as Client 2
    C1->>+Lock: get lease
    Lock-->>-C1: ok
    Note over C1: stop-the-world GC pause, 15s
    Note over Lock: lease expired
    C2->>Lock: acquire lock
    C2->>Storage: write data
    C1->>Storage: PUT stale data
    Note right of Storage: corrupted!";
    assert_eq!(parse(diagram).diagnostics.len(), 1);
    let timeline = fixed(diagram);
    assert!(headline(&timeline).starts_with("Client 1 overwrote Client 2's"), "{timeline}");
    let parsed = parse(&timeline);
    let notes: Vec<_> = parsed.figure().notes.iter().map(|note| &*note.text).collect();
    assert_eq!(notes, ["stop-the-world GC pause, 15s", "lease expired", "corrupted!"]);
}

#[test]
fn a_text_says_all_about_its_figure() {
    let text = "Title: “锁不够”\nask \"Why?\"\nlock L lease 10s NOTE 'etcd'\n1s A pause 15s drag note \"GC\"\n2s A acquire note: \"a\" -> granted note \"b\"";
    let parsed = parse(text);
    assert_eq!(parsed.diagnostics, []);
    let figure = parsed.figure();
    assert_eq!((figure.title.as_deref(), figure.ask.as_deref()), (Some("锁不够"), Some("Why?")));
    let notes: Vec<_> = figure.notes.iter().map(|note| (note.line, &*note.text)).collect();
    assert_eq!(notes, [(2, "etcd"), (3, "GC"), (4, "a"), (4, "b")]);
    assert_matches!(figure.drag, Some(Drag::Time(span)) if span.of(text) == "15s");
    let neat = "title \"锁不够\"\nask \"Why?\"\nlock L  lease 10s  note \"etcd\"\n1s  A pause 15s drag  note \"GC\"\n2s  A acquire  note \"a\" -> granted  note \"b\"";
    assert_eq!(format(text), neat);
    assert_eq!(parse("drag nothing").figure().drag, Some(Drag::Nothing));
    assert_eq!(parse("1s drag A pause 2s drag").diagnostics[0].severity, Severity::Warning);
    assert!(!parse("title \"a\"\ntitle \"b\"").is_readable());
}

#[test]
fn the_new_keywords_are_still_names() {
    let parsed = parse(
        "lock drag\nstore note\n1s drag revoke\n2s title acquire drag\nask write \"x\" to note\nask write \"y\" row note key \"k\"\nask read note",
    );
    assert_eq!(parsed.diagnostics, []);
    assert_eq!(parsed.timeline.cast.clients, ["title", "ask"]);
    assert_eq!(*parsed.figure(), Default::default());
}

#[test]
fn a_crash_without_a_time_lasts_until_its_clients_next_line() {
    let restarts = |text: &str| {
        let parsed = parse(text);
        let run = run(&parsed.timeline);
        assert!(parsed.is_readable() && run.all_passed() && run.end < Ms(60_000), "{text}");
        assert!(handles(&parsed.timeline, &run).iter().all(|handle| handle.span.start > 0));
        let restart =
            run.events.iter().find(|event| matches!(event.kind, EventKind::Restarted { .. }));
        restart.map(|event| event.at)
    };
    assert_eq!(
        restarts("lock L\nA acquire\nA crashes\nlease of A expires\nB acquire -> granted"),
        None
    );
    assert_eq!(restarts("lock L\n2s A crash\n30s A restarts"), Some(Ms(30_000)));
    assert_eq!(
        restarts("lock L\n2s A crash keeps token\n+5s A acquire -> granted"),
        Some(Ms(7_000))
    );
    assert_eq!(
        restarts("lock L on 3 nodes\nL node 1 crash\nL node 2 crash\n50s A acquire -> denied"),
        None
    );
}

#[test]
fn what_we_write_has_its_names_in_quotes() {
    let text = "title \"T\"\nlock \"the lock\" note \"n\"\nlock \"t1\"\nstore \"a b\"\nstore \"lease\"\n\
        0s \"Client 1\" acquire \"the lock\"\n1s \"Client 1\" write \"x\" to \"a b\" row \"r 1\" under \"the lock\"\n\
        20s \"Client 2\" acquire \"the lock\"\n21s \"Client 2\" write \"y\" to \"a b\" row \"r 1\" under \"the lock\"\n";
    let parsed = parse(text);
    let found = report(&parsed, Default::default(), &mut |_| ControlFlow::Continue(()))
        .expect("it has a report");
    let example = &found.broken[0].text;
    assert!(example.contains("\"Client 1\" pause") && !example.contains("title"), "{example}");
    assert!(passes(example), "{example}");
    let words = complete(&format!("22s \n{text}"), 4).expect("a name").words;
    assert_eq!(words[0], "\"Client 1\"");

    let program = "store \"a b\"\nworker \"w 1\", \"w 2\":\n  read\n  write +1 from read\nfinally \"a b\" = 2";
    assert!(is_program(program));
    let own = Document::parse(program).timeline().into_owned();
    assert_eq!(own.timeline.cast.clients, ["w 1", "w 2"]);
    let found = report(&parse(program), Default::default(), &mut |_| ControlFlow::Continue(()))
        .expect("it has a report");
    assert!(passes(&found.broken[0].text));
}

/// The same timeline with a space in each name, a note on each line, and a title.
fn in_own_words(text: &str) -> String {
    let parsed = parse(text);
    let cast = &parsed.timeline.cast;
    let names = [&cast.clients, &cast.locks, &cast.stores, &cast.rows, &cast.tasks];
    let mut own = String::new();
    for piece in &parsed.pieces {
        let word = piece.span.of(text);
        if names.iter().any(|names| names.iter().any(|name| name == word)) {
            own += &format!("\"{word} #1\"");
        } else {
            own += word;
        }
    }
    let lines = own.lines().map(|line| {
        if line.trim().is_empty() { String::new() } else { format!("{line} note \"n\"") }
    });
    lines.collect::<Vec<_>>().join("\n") + "\ntitle \"T\"\n"
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, rng_seed: RngSeed::Fixed(68), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn quotes_and_notes_change_no_run(text in random::timeline()) {
        let own = parse(&in_own_words(&text));
        prop_assert!(own.is_readable(), "{}\n{:?}", own.text(), own.diagnostics);
        let own_run = run(&own.timeline);
        prop_assert_eq!(own_run.outcome, run(&parse(&text).timeline).outcome);
        let neat = parse(&format(own.text()));
        prop_assert_eq!(&neat.figure().notes, &own.figure().notes);
        prop_assert_eq!(&run(&neat.timeline).events, &own_run.events);
        let taps = Taps::new(&own, &own_run, Position::at(&own_run, Ms(3_000)), None);
        for action in [taps.actions(ClientId(0)), taps.rare_actions(ClientId(0))].concat() {
            if let Some(tapped) = taps.apply(&Tap::Worker(taps.workers()[0].clone(), action)) {
                prop_assert!(parse(&tapped.text).is_readable(), "{}", tapped.text);
            }
        }
    }
}

#[test]
fn a_headline_counts_the_charges() {
    let twice = "store Card = 0\n0s A write +5 key \"a\"\n1s A write +5 key \"a\"\n2s B write +1 key \"b\"\n3s B retry\n";
    assert_eq!(headline(twice), "Card applied A's write twice.");
    let thrice = format!("{twice}4s A retry");
    assert_eq!(headline(&thrice), "Card applied the same operation 3 times.");
}

#[test]
fn a_sentence_says_hours_in_hours() {
    let parsed = parse("lock L  lease 6h\n0s A acquire");
    let granted = &run(&parsed.timeline).events[0];
    assert!(wording::event(granted, &parsed.timeline.cast, Lang::En).ends_with("expires at 6h."));
}

#[test]
fn a_holder_that_asks_again_is_not_said_to_lack_the_lock() {
    let again = "lock L  lease forever\n0s A acquire\n1s A acquire\n2s A acquire";
    assert_eq!(headline(again), "A asked for L again while holding it, and was denied.");
}
