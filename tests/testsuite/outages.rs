//! A lock that was stuck and then recovered: the headline's sentence names the wait.

use fencelab::{
    Headline, run,
    timeline::parse,
    verdict::Impact,
    wording::{self, Lang},
};

fn told(text: &str, lang: Lang) -> (Headline, String) {
    let parsed = parse(text);
    assert!(parsed.is_readable(), "{text}\n{:?}", parsed.diagnostics);
    let headline = Headline::of(&parsed, &run(&parsed.timeline));
    let sentence = wording::headline(&headline, &parsed.timeline.cast, lang);
    (headline, sentence)
}

fn story(lease: &str, steps: &str) -> String {
    format!("lock L lease {lease}\nstore S\n0s A acquire\n{}\n", steps.replace("; ", "\n"))
}

#[test]
fn an_outage_changes_only_the_sentence() {
    let text = story("8h", "1s A crash; 5s B acquire; 1h B acquire; 6h B acquire; 8h1s B acquire");
    let (headline, sentence) = told(&text, Lang::En);
    assert_eq!(sentence, "B waited about 8 hours for L: A crashed while holding the lock.");
    assert_eq!(told(&text, Lang::Zh).1, "A持锁时崩溃了，B等了约8小时才拿到L。");
    assert_eq!(headline.as_text(), "no-writes");
    assert_eq!(headline.impact(), Impact::Nothing);
    assert_eq!(headline.events, []);
}

#[test]
fn the_sentence_has_the_length_and_the_cause() {
    for (lease, steps, start) in [
        (
            "5m",
            "0s A crash; 0s B acquire; 5m B acquire; B write \"x\"",
            "B waited 5 minutes for L: A crashed while holding the lock. Only the current",
        ),
        (
            "90m queue",
            "1s A crash; 5s B acquire",
            "B waited about 1 hour 30 minutes for L: A crashed",
        ),
        (
            "forever",
            "0s A crash; 3h B acquire; +0s L revoke; B acquire",
            "L was stuck for 3 hours: A crashed",
        ),
        ("90s", "1s A crash; 5s B acquire; 90s B acquire", "B waited 85 seconds for L"),
        (
            "1h",
            "1s A pause 2h; 5s B acquire; 1h B acquire",
            "B waited about 1 hour for L: A was paused",
        ),
        (
            "forever queue",
            "1s A pause 20m; 2s A release; 5s B acquire",
            "B waited about 20 minutes for L: A was paused",
        ),
        (
            "15m",
            "1s A partition; 5s B acquire; 15m B acquire",
            "B waited about 15 minutes for L: A was cut off",
        ),
        (
            "15m",
            "1s A release lost; 5s B acquire; 15m B acquire",
            "B waited about 15 minutes for L: A's release",
        ),
        (
            "15m",
            "1s A work 2s; 5s B acquire; 15m B acquire",
            "B waited about 15 minutes for L: A hadn't released",
        ),
        (
            "10s lock-delay 10m",
            "1s A crash; 20s B acquire; 610s B acquire",
            "B waited about 10 minutes for L: a lock delay",
        ),
        (
            "forever",
            "1s A crash; 5s B acquire; 3h L revoke; B acquire",
            "B waited about 3 hours for L: A crashed",
        ),
        (
            "1h on 3 nodes",
            "1s A crash; 5s B acquire; 1h B acquire",
            "B waited about 1 hour for L: A crashed",
        ),
        (
            "1h",
            "1s A crash 5s; 9s A acquire; 1h A acquire",
            "A waited about 1 hour for L: A crashed",
        ),
        (
            "8h",
            "1s A crash; 6h B acquire; 8h B acquire",
            "L was stuck for about 8 hours, and B waited 2 hours:",
        ),
        (
            "8h",
            "1s A crash; 1h B acquire; 9h C acquire",
            "L was stuck for about 8 hours: A crashed",
        ),
    ] {
        let (_, sentence) = told(&story(lease, steps), Lang::En);
        assert!(sentence.starts_with(start), "{steps}: {sentence}");
    }
}

#[test]
fn ordinary_waits_are_no_outage() {
    for (lease, steps) in [
        ("30s", "1s A crash; 5s B acquire; 30s B acquire"),
        ("30s", "1s A crash; 5s B acquire; 8h B acquire"),
        ("8h", "1s A crash; 9h B acquire"),
        ("1h", "5s B acquire; 10m A release; B acquire"),
        ("3h queue", "1s A work 2h then release; 5s B acquire"),
        ("30s", "1s A work 10m renewing every 10s; 5s B acquire; 9m A crash; 10m B acquire"),
        ("1h", "1s A pause 2h; 5s B acquire; 1h B acquire; B write \"b\"; A write \"a\""),
    ] {
        let (headline, sentence) = told(&story(lease, steps), Lang::En);
        assert!(!headline.has_outage(), "{steps}: {sentence}");
    }
}
