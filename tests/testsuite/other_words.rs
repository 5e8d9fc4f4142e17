//! Watchdogs and tokens in the words of other systems, and the fixes that translate them.

use fencelab::{
    Headline,
    program::Document,
    run,
    timeline::parse,
    wording::{self, Lang},
};

/// The text after the fix of its first error, which has to be the only fix that it needs.
#[track_caller]
fn fixed(text: &str) -> String {
    let document = Document::parse(text);
    let fix = document.errors().next().and_then(|error| error.fix.as_ref());
    assert!(fix.is_some(), "{text}\n{:?}", document.diagnostics());
    let text = fix.expect("it's there").apply(text);
    assert!(Document::parse(&text).is_readable(), "{text}");
    text
}

#[track_caller]
fn assert_fixes(scene: &str, cases: &[(&str, &str)]) {
    for (typed, meant) in cases {
        assert_eq!(fixed(&format!("{scene}{typed}\n")), format!("{scene}{meant}\n"));
    }
}

#[test]
fn a_watchdog_keeps_the_lock_until_a_much_later_job() {
    let text = "lock L lease 30s\n0s A acquire\n1s A work 90s task extract\n45s B acquire\n45s B renew every 10s\n\
                91s A work 30s task load\n91s B work 30s task load\nexpect L holder = B at 120s\n";
    for lang in Lang::ALL {
        assert!(parse(text).diagnostics[0].message(lang).contains("renewing every 10s"));
    }

    let parsed = parse(&fixed(text));
    assert!(parsed.text().contains("45s B work 1m16s task watchdog-5 renewing every 10s\n"));
    let run = run(&parsed.timeline);
    assert!(run.all_passed());
    let sentence = wording::headline(&Headline::of(&parsed, &run), &parsed.timeline.cast, Lang::En);
    assert!(sentence.starts_with("Job load ran twice"), "{sentence}");
}

#[test]
fn a_watchdog_goes_to_its_job() {
    let job = "1s A work 90s renewing every 10s";
    assert_fixes(
        "lock L lease 30s\n0s A acquire\n",
        &[
            ("1s A work 90s renew every 10s", job),
            ("1s A work 90s, renewing every 10s", job),
            ("1s A work 90s with watchdog 10s", job),
            ("1s A work 90s renewing 10s", job),
            ("1s A work 90s\n2s A renew L every 10 seconds", job),
            ("0s A renews the lease every 10s\n1s A work 90s", job),
            ("0s A heartbeat every 10s\n1s A work 90s", job),
            ("0s A keeps renewing every 10s\n1s A work 90s", job),
            (
                "A renew every 10s\nA work 90s note \"x\"",
                "A renew\nA work 90s renewing every 10s note \"x\"",
            ),
            (
                "0s A renew every 10s\n50s A release\n2m B acquire",
                "0s A work 50s task watchdog-3 renewing every 10s\n50s A release\n2m B acquire",
            ),
            (
                "0s A renew every 10s\n50s A crash\n2m B acquire",
                "0s A work 2m renewing every 10s\n50s A crash\n2m B acquire",
            ),
        ],
    );

    let timeline = "lock L\nA acquire\nA work 1m renewing every 3s";
    let program = "lock L\nworker A:\n  acquire\n  work 1m renewing every 3s";
    assert_fixes(
        "",
        &[
            ("lock L renew every 3s\nA acquire\nA work 1m", timeline),
            ("lock L\nA acquire renewing every 3s\nA work 1m", timeline),
            (
                "lock L\nA acquire renew every 3s\n1m A release",
                "lock L\nA acquire\n+0s A work 1m task watchdog-2 renewing every 3s\n1m A release",
            ),
            ("lock L\nworker A:\n  acquire\n  renew every 3s\n  work 1m", program),
            ("lock L\nworker A:\n  acquire\n  work 1m renew every 3s", program),
        ],
    );
}

#[test]
fn each_word_for_a_token_is_fixed_in_each_place() {
    let places = [
        "lock Raft tokens from 7",
        "lock M lease 5s tokens sequence from 7",
        "store T accepts token >= seen",
        "store T accepts token + operation > seen",
        "store T accepts token = holder",
        "A acquire -> token=1",
        "A acquire -> granted, token=1",
        "A write \"x\" with token 7",
        "A write \"x\" without token",
        "A crash 1s keeps token",
        "worker A:\n  write \"x\" with token 7",
        "store T accepts token > seen\nworker A:\n  acquire",
    ];
    for word in [
        "epoch",
        "Terms",
        "generation",
        "revision",
        "zxid",
        "sequencer",
        "fence",
        "fencing token",
        "fencing_token",
        "leader epoch",
        "令牌",
    ] {
        for meant in places {
            let typed = meant.replace("tokens", "token").replace("token", word);
            assert_fixes("lock L\nstore S\n", &[(&typed, meant)]);
        }
    }

    assert_fixes(
        "lock L\nstore S\n",
        &[
            ("lock M epoch 7", "lock M tokens from 7"),
            ("lock M reentry same-epoch", "lock M reentry same-token"),
            ("lock M queue early-terms", "lock M queue early-tokens"),
            ("expect epochs-regressed holds", "expect tokens-regressed holds"),
            ("store T accepts generation = read", "store T accepts version = read"),
            ("A acquire -> term 1", "A acquire -> token=1"),
            ("A acquire epoch=1", "A acquire -> token=1"),
            ("A write \"x\" epoch=7", "A write \"x\" with token 7"),
            ("A write epoch=7", "A write \"epoch=7\""),
            ("lock term bits 8 epoch epochs from 7", "lock term bits 8 epoch tokens from 7"),
        ],
    );
}

#[test]
fn these_words_are_still_names() {
    let text = "lock every bits 8 epoch\nstore epoch\nterm acquire every\nterm renew every\nterm write \"x\" to epoch row fence\n";
    assert_eq!(parse(text).diagnostics, []);
}
