//! Tests outcomes and blame: the outcome of short timelines, and the events that each verdict blames.

use fencelab::{
    Run,
    sim::{EventKind, LeaseSpan},
    timeline::parse,
    verdict::{Impact, Property},
};

fn run(text: &str) -> Run {
    let parsed = parse(text);
    assert_eq!(parsed.diagnostics, [], "{text}");
    fencelab::run(&parsed.timeline)
}

const LOCK: &str = "lock L  lease 10s  tokens from 41\n";

#[test]
fn each_outcome_has_its_word_and_impact() {
    const PAIR: &str = "0s A acquire\n10s B acquire\n11s B write \"b\"\n";
    let late = |policy: &str| format!("store S accepts {policy}\n{PAIR}12s A write \"a\"\n");
    let cases = [
        ("overwritten", Impact::Harm, late("any")),
        (
            "lost-in-restore",
            Impact::Harm,
            "store S\n0s A acquire\n1s A write \"a\"\n2s S restore\n".to_owned(),
        ),
        (
            "doubled",
            Impact::Harm,
            "store S\n0s A acquire\n1s A write \"a\" copy after 1s\n".to_owned(),
        ),
        (
            "partial",
            Impact::Harm,
            "store S\nstore T\n0s A acquire\n1s A write \"a\" to T task t\n2s A write \"a\" to S lost task t\n".to_owned(),
        ),
        ("stale-read", Impact::Harm, format!("store S\n0s A read\n{PAIR}12s A read from cache\n")),
        (
            "holder-refused",
            Impact::Harm,
            "store S accepts token > seen\n0s A acquire\n1s A raise\n2s A write \"a\"\n".to_owned(),
        ),
        (
            "dropped",
            Impact::Harm,
            "store G forwards to S after 3s\nstore S accepts token > seen\n0s A acquire\n1s A write \"a\" to G\n2s A release\n2s B acquire\n3s B write \"b\" to S\n".to_owned(),
        ),
        (
            "wrong-replay",
            Impact::Harm,
            "store S accepts key once\n0s A acquire\n1s A write \"10\" key \"k\"\n2s A write \"20\" key \"k\"\n".to_owned(),
        ),
        (
            "locked-out",
            Impact::Harm,
            "store S accepts token > seen\n0s A acquire\n1s A write \"a\"\n9s L reset\n10s B acquire\n11s B write \"b\"\n".to_owned(),
        ),
        (
            "no-token-left",
            Impact::Harm,
            "lock M bits 1 refuse tokens from 1\n0s A acquire M\n10s B acquire M\n".to_owned(),
        ),
        (
            "never-arrived",
            Impact::Risk,
            "store S\n0s A acquire\n1s A write \"a\" lost\n".to_owned(),
        ),
        (
            "unconfirmed",
            Impact::Risk,
            "store S accepts token > seen\n0s A acquire\n1s A write \"a\" reply lost\n2s A retry\n".to_owned(),
        ),
        (
            "oversold",
            Impact::Harm,
            "store S = \"1\"\n0s A acquire\n1s A write -2\n".to_owned(),
        ),
        (
            "foreign-release",
            Impact::Risk,
            "store S\n0s A acquire\n10s B acquire\n11s A release unchecked\n12s C acquire\n13s B write \"b\"\n".to_owned(),
        ),
        (
            "stuck-lock",
            Impact::Risk,
            "store S\n0s A acquire\n1s A write \"a\"\n2s A crash 30s\n3s B acquire\n".to_owned(),
        ),
        ("let-in", Impact::Risk, "store S\n0s A acquire\n11s A write \"a\"\n".to_owned()),
        (
            "tokens-regressed",
            Impact::Risk,
            "store S accepts token >= seen\n0s A acquire\n1s A write \"a\"\n2s S collect\n2s A write \"b\" with token 40\n".to_owned(),
        ),
        (
            "grant-order-broken",
            Impact::Risk,
            "store S accepts token >= seen\n0s A acquire\n9s L reset\n10s B acquire\n11s B write \"b\"\n".to_owned(),
        ),
        ("late-refused", Impact::Blocked, late("token > seen")),
        (
            "copy-refused",
            Impact::Blocked,
            "store S accepts token > seen\n0s A acquire\n1s A write \"a\" copy after 1s\n".to_owned(),
        ),
        (
            "gave-up",
            Impact::Blocked,
            "store S\n0s A acquire\n11s A check then write \"a\"\n".to_owned(),
        ),
        (
            "two-believe",
            Impact::Risk,
            "store S\n0s A acquire\n1s A pause 12s\n10s B acquire\n11s B write \"b\"\n".to_owned(),
        ),
        ("job-twice", Impact::Harm, "0s A acquire\n0s A work 12s\n10s B acquire\n10s B work 1s\n".to_owned()),
        ("job-outlasted", Impact::Risk, "0s A acquire\n0s A work 12s\n".to_owned()),
        (
            "job-unfinished",
            Impact::Risk,
            "0s A acquire\n0s A work 9s task bill\n2s A crash 1s\n".to_owned(),
        ),
        ("jobs-in-order", Impact::Fine, "0s A acquire\n0s A work 10s\n".to_owned()),
        ("in-order", Impact::Fine, "store S\n0s A acquire\n1s A write \"a\"\n".to_owned()),
        // The first try was applied, though the second never arrived.
        (
            "unconfirmed",
            Impact::Risk,
            "store S\n0s A acquire\n1s A write \"a\" reply lost\n2s A retry lost\n".to_owned(),
        ),
        // The lease did its work: the lock went on to C.
        (
            "in-order",
            Impact::Fine,
            "store S\n0s A acquire\n1s A crash 30s\n2s B acquire\n10s C acquire\n11s C write \"c\"\n".to_owned(),
        ),
        ("no-writes", Impact::Nothing, "store S\n0s A acquire\n".to_owned()),
    ];
    for (word, impact, text) in cases {
        let outcome = run(&format!("{LOCK}{text}")).outcome;
        assert_eq!((outcome.as_text(), outcome.impact()), (word, impact), "{outcome:?}");
    }
}

/// The events blamed for the first violation, each as a time in seconds and a word.
fn blamed(run: &Run, property: Property) -> Vec<(u32, &'static str)> {
    let verdict = run.verdicts.iter().find(|verdict| verdict.property == property);
    let first = verdict.and_then(|verdict| verdict.first()).expect("it is violated");
    assert_eq!(first.at, run.event(*first.events.last().expect("some")).expect("there").at);
    let word = |what: &EventKind| match what {
        EventKind::Granted { .. } => "granted",
        EventKind::Minted { .. } => "minted",
        EventKind::WriteSent { .. } => "sent",
        EventKind::WriteAccepted { .. } => "accepted",
        EventKind::WriteRejected { .. } => "rejected",
        EventKind::ReadServed { .. } => "read",
        EventKind::JobStarted { .. } => "started",
        _ => "other",
    };
    let events = first.events.iter().filter_map(|id| run.event(*id));
    events.map(|event| (event.at.0 / 1_000, word(&event.kind))).collect()
}

#[test]
fn each_verdict_blames_what_broke_it() {
    use Property as P;
    let late = "store S\n0s A acquire\n10s B acquire\n11s B write \"b\"\n12s A write \"a\"\n";
    let cases = [
        (P::AcknowledgedWriteLost, late, vec![(11, "accepted"), (12, "accepted")]),
        (P::TokensRegressed, late, vec![(11, "accepted"), (12, "accepted")]),
        (P::NonHolderWriteAccepted, late, vec![(12, "sent"), (12, "accepted")]),
        (
            P::EffectDoubled,
            "store S\n0s A acquire\n1s A write \"a\" copy after 3s\n",
            vec![(1, "accepted"), (4, "accepted")],
        ),
        (
            P::Oversold,
            "store S = \"1\"\n0s A acquire\n1s A write -1\n2s A write -1\n",
            vec![(2, "accepted")],
        ),
        (
            P::PartialEffect,
            // A part that is done stays done, whatever fails there later; for the missing part, the latest failure
            // counts.
            "store S accepts absent\nstore T accepts token > seen\n0s A acquire\n1s A write \"a\" to S task t\n2s A write \"a\" to T without token task t\n3s A write \"again\" to S task t\n4s A write \"a\" to T without token task t\n",
            vec![(1, "accepted"), (4, "rejected")],
        ),
        (
            P::JobRanTwice,
            "0s A acquire\n0s A work 12s\n10s B acquire\n11s B work 1s\n",
            vec![(0, "started"), (11, "started")],
        ),
        (
            P::StaleReadServed,
            "store S\n0s A acquire\n1s A write \"a\"\n10s B acquire\n11s B write \"b\"\n12s A read from cache\n",
            vec![(11, "accepted"), (12, "read")],
        ),
        (
            P::RightfulHolderRefused,
            "store S accepts token > seen\n0s A acquire\n1s A write \"a\"\n2s A write \"b\"\n",
            vec![(1, "accepted"), (2, "sent"), (2, "rejected")],
        ),
        (
            P::GrantOrderBroken,
            "0s A acquire\n9s L reset\n10s B acquire\n11s B release\n12s C acquire\n",
            vec![(0, "granted"), (10, "granted")],
        ),
        (
            P::TwoBelieveTheyHold,
            "0s A acquire\n1s A pause 12s\n10s B acquire\n",
            vec![(0, "granted"), (10, "granted")],
        ),
    ];
    for (property, text, expected) in cases {
        assert_eq!(blamed(&run(&format!("{LOCK}{text}")), property), expected, "{property:?}");
    }
}

#[test]
fn a_grant_is_compared_with_other_grants_and_not_with_itself() {
    let later = "lock L  lease 10s  minted later\n0s A acquire\n1s A mint\n";
    for again in ["2s A mint\n", "2s L reset\n3s A mint\n"] {
        let run = run(&format!("{later}{again}"));
        let order = run.verdicts.iter().find(|it| it.property == Property::GrantOrderBroken);
        assert!(order.is_some_and(|verdict| verdict.holds()), "{again}");
    }
}

/// Runs in which one property is violated, or seems to be.
#[test]
fn verdicts_see_through_what_happens_around_them() {
    use Property as P;
    const HARMED: bool = false;
    const KEPT: bool = true;
    let cases = [
        // A newer write without an answer doesn't hide the acknowledged one below it.
        (
            P::AcknowledgedWriteLost,
            HARMED,
            "store S\n0s A acquire\n1s A write \"a\"\n2s A write \"b\" reply lost\n3s S restore\n",
        ),
        (
            P::AcknowledgedWriteLost,
            HARMED,
            "store S\n0s A acquire\n10s B acquire\n11s B write \"b1\"\n12s B write \"b2\" reply lost\n13s A write \"a\"\n",
        ),
        // B is told that A's write is done, and then it's gone.
        (
            P::AcknowledgedWriteLost,
            HARMED,
            "store S accepts key once\n0s A acquire\n1s A write \"a\" key \"k\" reply lost\n10s B acquire\n11s B write \"a\" key \"k\"\n12s S restore\n",
        ),
        // One client, two locks: its older write comes last, or its newer one.
        (
            P::AcknowledgedWriteLost,
            HARMED,
            "lock M\nstore S\n0s A acquire L\n0s A acquire M\n1s A write \"a\" under L delay 3s\n2s A write \"b\" under M\n",
        ),
        (
            P::AcknowledgedWriteLost,
            KEPT,
            "lock M\nstore S\n0s A acquire L\n0s A acquire M\n1s A write \"a\" under L\n2s A write \"b\" under M\n",
        ),
        // Two clients, two locks, one row.
        (
            P::AcknowledgedWriteLost,
            HARMED,
            "lock M\nstore S\n0s A acquire L\n0s B acquire M\n1s A write \"a\" under L\n2s B write \"b\" under M\n",
        ),
        // A has read what the copy wrote again.
        (
            P::AcknowledgedWriteLost,
            KEPT,
            "store S\n0s A acquire\n1s A write \"a\" copy after 2s\n4s A write \"b\" from read\n",
        ),
        // A has forgotten its grant, and still its newer write is newer.
        (
            P::AcknowledgedWriteLost,
            KEPT,
            "store S\n0s A acquire\n1s A write \"a\"\n2s A release\n3s A crash 1s\n4s A write \"b\"\n",
        ),
        // Adding to a newer write loses nothing, and hides nothing from what comes later.
        (
            P::AcknowledgedWriteLost,
            KEPT,
            "store S\n0s A acquire\n10s B acquire\n11s B write \"5\"\n12s A write -1\n",
        ),
        (
            P::AcknowledgedWriteLost,
            HARMED,
            "store S\n0s A acquire\n10s B acquire\n11s B write \"5\"\n12s A write -1\n13s A write \"7\"\n",
        ),
        // A's second write overtakes the first. Both were meant to count.
        (
            P::RightfulHolderRefused,
            HARMED,
            "store S accepts token > seen\n0s A acquire\n1s A write -1 delay 2s\n2s A write -1\n",
        ),
        // B crashes before it hears that its write is done.
        (
            P::AcknowledgedWriteLost,
            KEPT,
            "store S\n0s A acquire\n10s B acquire\n11s B write \"b\" delay 2s\n12s B pause 5s\n14s B crash 1s\n15s A write \"a\"\n",
        ),
        // A restore brings A's part back, and B does it again.
        (
            P::EffectDoubled,
            HARMED,
            "store S\n0s A acquire\n1s A write \"1\" task t\n2s S snapshot\n3s A write \"0\" task t undoing\n4s S restore\n10s B acquire\n11s B write \"1\" task t\n",
        ),
        // One holder takes two steps, and acquires again in between.
        (
            P::EffectDoubled,
            KEPT,
            "store S\n0s A acquire\n1s A write \"1\" task t\n2s A release\n2s A acquire\n3s A write \"2\" task t\n",
        ),
        // The recorded result of a part that was undone doesn't do it again.
        (
            P::PartialEffect,
            HARMED,
            "store S\nstore T accepts key once\n0s A acquire\n1s A write \"a\" to S task t\n2s A write \"a\" to T key \"k\" task t\n3s A write \"0\" to T key \"u\" task t undoing\n4s A write \"a\" to T key \"k\" task t\n",
        ),
        (
            P::PartialEffect,
            HARMED,
            "store S\nstore T\n0s A acquire\n1s A write \"1\" to S task t\n2s A write \"1\" to T task t\n3s T restore\n",
        ),
        (
            P::PartialEffect,
            KEPT,
            "store S\nstore T\n0s A acquire\n1s A write \"1\" to S task t\n2s A write \"1\" to T task t lost\n3s S restore\n",
        ),
        // The rejected copy of a step that is done.
        (
            P::PartialEffect,
            KEPT,
            "store S accepts token + operation > seen\n0s A acquire\n1s A write \"1\" operation 1 task t copy after 2s\n2s A write \"2\" operation 2 task t\n",
        ),
        // What A remembers is what S holds.
        (
            P::StaleReadServed,
            KEPT,
            "store S\n0s A acquire\n1s A write \"x\"\n2s A release\n3s B acquire\n4s B write \"x\"\n5s A read from cache\n",
        ),
        // A's own newer write has overtaken the rejected one, whoever wrote in between.
        (
            P::RightfulHolderRefused,
            KEPT,
            "store S accepts version = read\n0s A acquire\n1s A write \"1\" from read delay 4s\n2s A write \"2\" reply lost\n3s C write \"3\"\n",
        ),
    ];
    for (property, holds, text) in cases {
        let run = run(&format!("{LOCK}{text}"));
        let verdict = run.verdicts.iter().find(|verdict| verdict.property == property);
        assert_eq!(verdict.expect("each is judged").holds(), holds, "{property}:\n{text}");
    }
}

/// Two things happen, or what happens has a cause that isn't the obvious one.
#[test]
fn headlines_name_the_right_thing() {
    let cases = [
        // Tokens get out of order only after the rejection, or those of another lock do.
        (
            "holder-refused",
            "store S accepts token >= seen watermark from 50\n0s A acquire\n1s A write \"a\"\n2s L revoke\n3s L reset\n4s B acquire\n",
        ),
        (
            "holder-refused",
            "lock M\nstore S accepts token >= seen watermark from 50\n0s A acquire M\n0s M revoke\n0s M reset\n0s A acquire M\n0s M revoke\n1s A acquire L\n2s A write \"a\" under L\n",
        ),
        // The retry is rejected, and a restore has removed the first try.
        (
            "holder-refused",
            "store S accepts token > seen\n0s A acquire\n1s A write \"1\" reply lost\n2s S restore raising\n3s A retry\n",
        ),
        // Behind the gateway, A's own newer write was faster.
        (
            "late-refused",
            "store P forwards to D\nstore D accepts token + operation > seen\n0s A acquire\n0s D slow 5s\n1s A write \"1\" to P operation 1\n2s D slow 0s\n2s A write \"2\" to P operation 2\n",
        ),
        // A asks again under the same key, and is told.
        (
            "in-order",
            "store S accepts key once\n0s A acquire\n1s A write \"a\" key \"k\" reply lost\n2s A write \"a\" key \"k\"\n",
        ),
        // One key for two rows.
        (
            "wrong-replay",
            "store S accepts key once\n0s A acquire\n1s A write \"debit\" row X key \"k\" task t\n2s A write \"credit\" row Y key \"k\" task t\n",
        ),
        // Both buyers have read 1, and write 0.
        (
            "overwritten",
            "store S = \"1\"\n0s A acquire\n1s A read\n2s A pause 12s\n3s A write -1 from read\n10s B acquire\n11s B read\n12s B write -1 from read\n",
        ),
        // The store subtracts. No write is lost, but one too many is sold.
        (
            "oversold",
            "store S = \"1\"\n0s A acquire\n1s A write -1\n2s A release\n3s B acquire\n4s B write -1\n",
        ),
        // A balance that starts without a value, or was below 0 before.
        ("in-order", "store S\n0s A acquire\n1s A write -5 row X\n2s A write -5 row X\n"),
        // B does A's part of a task again, and overwrites it.
        (
            "doubled",
            "store S\n0s A acquire\n1s A pause 12s\n10s B acquire\n11s B write \"charge\" task t\n12s A write \"charge\" task t\n",
        ),
        // B gets the lock in the end, or A knows again that it holds it.
        ("no-writes", "0s A acquire\n1s A crash 1s\n3s B acquire\n10s B acquire\n"),
        (
            "no-writes",
            "lock M lease 10s reentry same-token\n0s A acquire M\n1s A crash 1s\n3s A acquire M\n4s B acquire M\n",
        ),
        // The second buyer holds the lock, and nothing is left.
        (
            "late-refused",
            "store S = \"1\"\n0s A acquire\n1s A write -1 min 0\n2s A release\n3s B acquire\n4s B write -1 min 0\n",
        ),
        // A has bought the last one, and is told that nothing is left.
        (
            "unconfirmed",
            "store S = \"1\"\n0s A acquire\n1s A write -1 min 0 reply lost\n2s A retry\n",
        ),
        ("doubled", "store S = \"10\"\n0s A acquire\n1s A write -1 reply lost\n2s A retry\n"),
        (
            "in-order",
            "store S = \"10\" accepts key once\n0s A acquire\n1s A write -1 key \"k\" reply lost\n2s A retry\n",
        ),
        // A failover brings back a lease that had ended, or was revoked.
        (
            "jobs-in-order",
            "0s A acquire\n11s L failover losing 2s renewing\n12s A renew\n13s A work 9s\n",
        ),
        ("jobs-in-order", "0s A acquire\n1s L revoke\n2s L failover losing 2s\n3s A work 7s\n"),
        // The half of the lock where A renewed its lease is gone, but the other half has it, too.
        (
            "jobs-in-order",
            "lock M half of L\n0s A acquire\n1s L split\n2s A renew M\n3s A work 6s\n4s L heal\n",
        ),
        // One job ends with a release, and another still runs.
        (
            "job-outlasted",
            "0s A acquire\n0s A work 2s task one then release\n0s A work 8s task two then release\n3s B acquire\n",
        ),
        ("jobs-in-order", "0s A acquire\n1s A release\n2s A work 3s\n"),
        // A acquires its lock again while it works, in time or too late.
        (
            "jobs-in-order",
            "lock M lease 10s reentry new-token\n0s A acquire M\n0s A work 12s under M\n5s A acquire M\n",
        ),
        ("job-outlasted", "0s A acquire\n0s A work 12s\n11s A acquire\n"),
        // A partition keeps A's write, or half of its task. It heals in time, or never.
        (
            "never-arrived",
            "store S\n0s A acquire\n1s A partition keeps messages\n2s A write \"a\"\n",
        ),
        (
            "in-order",
            "store S\n0s A acquire\n1s A partition keeps messages\n2s A write \"a\"\n3s A heal\n",
        ),
        (
            "never-arrived",
            "store S\n0s A acquire\n1s A partition keeps messages\n2s A write \"a\"\n3s A crash 0s\n4s A heal\n",
        ),
        (
            "partial",
            "store S\nstore T\n0s A acquire\n1s A write \"a\" to T task t\n2s A partition keeps messages\n3s A write \"a\" to S task t\n",
        ),
        (
            "in-order",
            "store S\nstore T\n0s A acquire\n1s A write \"a\" to T task t\n2s A partition keeps messages\n3s A write \"a\" to S task t\n4s A heal\n",
        ),
        // A token of another lock with the same number.
        (
            "holder-refused",
            "lock M tokens from 41\nstore S accepts token = holder keeps L\n0s A acquire L\n0s B acquire M\n1s B write \"b\" under M\n",
        ),
    ];
    for (word, text) in cases {
        assert_eq!(run(&format!("{LOCK}{text}")).outcome.as_text(), word, "{text}");
    }
}

#[test]
fn a_lease_lasts_as_long_as_the_lock_service_says_and_its_holder_believes() {
    // By lease: when it began and ended, and until when its holder believed in it, in seconds.
    let cases = [
        ("0s A acquire\n10s B acquire\n13s A release delay 1s\n", vec![(0, 10, 10), (10, 20, 20)]),
        ("0s A acquire\n1s A pause 14s\n", vec![(0, 10, 15)]),
        ("0s A acquire\n1s A pause 14s\n12s A crash 1s\n", vec![(0, 10, 12)]),
        ("0s A acquire\n11s L failover losing 2s renewing\n", vec![(0, 10, 10), (11, 21, 11)]),
        ("0s A acquire\n1s L revoke\n2s L failover losing 2s\n", vec![(0, 1, 2), (2, 10, 10)]),
        (
            "0s A acquire\n1s L revoke\n1s B acquire\n3s L failover losing 2500ms\n4s A release\n",
            vec![(0, 1, 3), (1, 3, 11), (3, 4, 4)],
        ),
    ];
    for (text, expected) in cases {
        let run = run(&format!("{LOCK}{text}"));
        let seconds = |lease: &LeaseSpan| {
            let times = [lease.from, lease.until, lease.believed_until].map(|at| at.0 / 1_000);
            (times[0], times[1], times[2])
        };
        assert_eq!(run.leases.iter().map(seconds).collect::<Vec<_>>(), expected, "{text}");
    }
}

#[test]
fn a_client_in_the_queue_has_nothing_to_give_up() {
    let text = "lock L queue\nstore S\nA acquire\nB acquire -> queued\nB check then write \"b\" -> skipped\n\
        A write \"a\"\nA release\nexpect L holder = B at 6s\n";
    let run = fencelab::run(&parse(text).timeline);
    assert!(run.all_passed());
    assert_eq!(run.outcome.as_text(), "in-order");
}
