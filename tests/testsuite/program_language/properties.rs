//! What is true of any program and any text. The seed is fixed; `PROPTEST_CASES` says how many are tried.

use fencelab::{
    program::{Instruction, complete, format, is_program, parse},
    sim::EventKind,
    timeline::{self, Severity},
};
use proptest::{collection::vec, prelude::*, sample::select, test_runner::RngSeed};

const LOCKS: &[&str] =
    &["", "queue", "lease 1s lock-delay 3s", "on 3 nodes", "lease 2ms", "reentry new-token"];
const STORES: &[&str] =
    &["", "accepts token > seen", "accepts version = read gap 2s", "accepts absent"];

/// Requests, each with the answers that it can get.
const REQUESTS: &[(&str, &[&str])] = &[
    ("acquire", &["granted"]),
    ("acquire delay 1s reply delay 2s", &["granted"]),
    ("renew", &["granted", "denied"]),
    ("renew reply lost", &["unanswered"]),
    ("write +1 from read to S", &["accepted", "rejected"]),
    ("write \"x: #\" to S delay 4s copy after 3s", &["accepted", "rejected"]),
    ("write +1 to S lost", &["unanswered"]),
    ("raise S", &["accepted", "rejected"]),
    ("read S fenced", &["accepted", "rejected"]),
];

const OTHERS: &[&str] = &[
    "try acquire",
    "release",
    "release unchecked",
    "check",
    "stop",
    "work 9s",
    "work 12s renewing every 3s then release",
    "if value > 0: stop",
    "repeat 2: break",
];

/// After a request, the worker reads the row of `Log` that is named after the answer it got.
fn statement() -> impl Strategy<Value = String> {
    let request = select(REQUESTS).prop_map(|(request, answers)| {
        let note = |answer| format!(" if {answer}:\n  read Log row got-{answer}\n  break\n");
        format!("{request}\nrepeat 1:\n{}", answers.iter().map(note).collect::<String>())
    });
    let simple = prop_oneof![request, select(OTHERS).prop_map(|it| format!("{it}  # why\n"))];
    simple.prop_recursive(2, 4, 2, |inner| {
        let heads = select(
            &["repeat 2:", "if empty:", "if value<=1 :", "if value = \"x\": stop\nelse："][..],
        );
        (heads, vec(inner, 1..3)).prop_map(|(head, block)| format!("{head}\n{}", indent(&block)))
    })
}

fn indent(block: &[String]) -> String {
    block.concat().lines().map(|line| format!("   {line}\n")).collect()
}

fn programs() -> impl Strategy<Value = String> {
    (select(LOCKS), select(STORES), vec(statement(), 1..6)).prop_map(|(lock, store, block)| {
        let block = indent(&block);
        format!("lock L {lock}\nstore S {store}\nstore Log\nworker A,worker:\n   read S\n{block}always S>=0\n")
    })
}

const NOISE: &[&str] = &[
    "",
    " ",
    "\t",
    "\n",
    "\r",
    ":",
    "#",
    "\"",
    "worker ",
    "else",
    "if ",
    "always ",
    "lock ",
    "->",
    "<",
    "!",
    "甲",
    "\u{feff}",
    "\n  # c\n",
];

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(41), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn the_simulator_gives_the_answers_that_the_workers_went_by(text in programs()) {
        let parsed = parse(&text);
        prop_assume!(parsed.diagnostics.iter().all(|it| it.code().as_text() != "too-many-steps"));
        let turns = parsed.program().expect("it has no errors").in_turn();
        let mut claimed = String::new();
        for line in turns.lines() {
            claimed.extend(line.split_once("row got-").map(|(_, answer)| format!(" -> {answer}")));
            claimed.extend(["\n", line]);
        }
        let timeline = timeline::parse(&claimed);
        prop_assert_eq!(&timeline.diagnostics, &[]);
        let run = fencelab::run(&timeline.timeline);
        prop_assert!(run.all_passed(), "{claimed}");
        let mut job = None;
        for event in &run.events {
            match event.kind {
                EventKind::JobStarted { .. } => job = event.line,
                EventKind::JobEnded { .. } => job = None,
                _ => prop_assert!(job.is_none() || event.line <= job, "a line overtakes a job in {claimed}"),
            }
        }
    }

    #[test]
    fn any_text_is_read_formatted_and_completed(
        mut text in programs(),
        slips in vec((any::<prop::sample::Index>(), 0_usize..6, select(NOISE)), 0..4),
    ) {
        for (place, length, noise) in slips {
            let start = text.floor_char_boundary(place.index(text.len()));
            text.replace_range(start..text.floor_char_boundary(start + length), noise);
            let completion = complete(&text, start.try_into().expect("it is short"));
            prop_assert!(completion.is_none_or(|it| !it.words.is_empty()));
        }
        let parsed = parse(&text);
        prop_assert_eq!(&parsed.pieces().iter().map(|it| it.span.of(&text)).collect::<String>(), &text);
        for it in &parsed.diagnostics {
            prop_assert!(text.get(it.span.start as usize..it.span.end as usize).is_some());
            prop_assert_eq!(parsed.scene().line_of(it.span.start), it.line);
        }
        let has_error = parsed.diagnostics.iter().any(|it| it.severity == Severity::Error);
        prop_assert_eq!(parsed.program().is_none(), has_error);
        let neat = parse(&format(&text));
        prop_assert_eq!(format(neat.text()), neat.text());
        prop_assert_eq!(neat.program(), parsed.program());
        if let Some(program) = parsed.program() {
            prop_assert!(is_program(&text) && timeline::parse(&program.in_turn()).is_readable());
            let code = &program.workers[0].code;
            for (place, instruction) in code.iter().enumerate() {
                if let Instruction::Jump(target) | Instruction::Unless(_, target) = instruction {
                    prop_assert!((place + 1..=code.len()).contains(target));
                }
            }
        }
    }
}
