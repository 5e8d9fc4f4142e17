//! Runs that differ only in their outcome have the same sketch.

use super::{Sketch, story::Reply};
use crate::ui::markup;
use fencelab::wording::Lang;

const LATE: &str = "lock L lease 10s tokens from 41\nstore S accepts token > seen\n0s A acquire\n\
    1s A pause 20s\n2s A write \"a\"\n11s B acquire\n12s B write \"b\"\n";

fn drawn(text: &str, claims: &str, is_solved: bool) -> String {
    let mut out = String::new();
    markup::write(&mut out, &Sketch::new(text, claims, false).view(is_solved, Lang::En));
    out
}

#[test]
fn neither_shapes_nor_words_tell_the_outcome() {
    let guarded = LATE.replace("B write", "B check then write");
    let retried = "lock L tokens from 1\nstore S accepts token > seen\n0s A acquire\n1s A write \"a\"\n2s A retry";
    let added = format!("{}\n3s A write +2", retried.replace("\"a\"", "+1"));
    let restarted = format!("{LATE}5s L restart");
    for (text, from, to, claims) in [
        (LATE, "token > seen", "any", "expect S = \"a\""),
        (LATE, "token > seen", "any", "expect A rejected"),
        (LATE, "token > seen", "any", "expect acknowledged-write-lost holds"),
        (&guarded, "from 41", "from 41 lock-delay 5s", "expect L holder = B at 11.5s"),
        (&added, ">", ">=", "expect S = \"3\""),
        (&restarted, "from 41", "sequence from 41 ahead 32", "expect B accepted"),
        (retried, ">", ">=", "expect effect-doubled violated"),
    ] {
        let other = text.replace(from, to);
        assert_eq!(drawn(text, claims, false), drawn(&other, claims, false), "{claims}");
        assert_ne!(drawn(text, claims, true), drawn(&other, claims, true), "{claims}");
    }
}

#[test]
fn what_comes_before_the_deciding_moment_is_told() {
    let steps = Sketch::new(LATE, "expect A rejected", false).story(false, Lang::En).steps();
    let told: Vec<_> = steps.iter().map(|it| (it.from.1.0, &*it.label, it.reply)).collect();
    assert_eq!(
        told[2..],
        [(12_000, "write “b” · 42", Reply::Yes), (21_000, "write “a” · 41", Reply::Open)]
    );
}

#[test]
fn an_empty_timeline_has_a_sketch() {
    assert!(drawn("", "expect tokens-regressed holds", true).contains("<svg"));
}

#[test]
fn neither_a_replay_nor_a_stale_read_gets_a_tick() {
    let replayed = "store S accepts key once\nA write +1 key \"k\"\nA retry".to_owned();
    let stale = LATE.replace("2s A write \"a\"", "2s A read from cache") + "0.5s A write \"a\"";
    for (text, reply) in [(replayed, Reply::Replayed), (stale, Reply::Harm)] {
        let steps = Sketch::new(&text, "", false).story(true, Lang::En).steps();
        assert_eq!(steps.last().map(|it| it.reply), Some(reply), "{text}");
    }
}
