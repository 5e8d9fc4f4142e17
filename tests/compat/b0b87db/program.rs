//! A program for release b0b87db. It spells out types and fields, since cargo-semver-checks doesn't compare types.

use fencelab::{
    Run,
    edit::{drag, flip},
    explore::{self, Answer, Explored, Options, Unsupported},
    ids::{ClientId, LockId, RowId, StoreId, Value},
    lease::{AcquireRequest, Denied, Grant, LeaseManager, LockSettings},
    sim::{self, EventKind},
    store::{FencedStore, Policy, Reason, StoreSettings, WriteRequest},
    time::Ms,
    timeline::{self, Code, Diagnostic, Parsed, Severity},
    token::{Token, TokenSource},
    verdict::{self, Actual, Checked, Impact, Property},
    wording::{self, Lang},
};
use std::{error::Error, ops::ControlFlow, time::Duration};

const TEXT: &str = include_str!("lessons/01-first/late.tl");

#[test]
fn machines() -> Result<(), Box<dyn Error>> {
    let (lock, lease) = (LockId(0), Ms::try_from(Duration::from_secs(10))?);
    let mut leases = LeaseManager::default();
    leases.define(lock, LockSettings::new(lease, TokenSource::PerKey("41".parse()?)));
    let old: Grant = leases.acquire(AcquireRequest::new(Ms(0), ClientId(0), lock))?;
    let early = leases.acquire(AcquireRequest::new("9s".parse()?, ClientId(1), lock));
    assert!(matches!(early, Err(Denied::Held { .. })));
    let new = leases.acquire(AcquireRequest::new(lease, ClientId(1), lock))?;

    let write = |token: Option<Token>| WriteRequest {
        row: RowId(0),
        value: Value::Number(7),
        adds: false,
        min: None,
        token,
        lock,
        operation: None,
        key: None,
        read: None,
    };
    let mut store = FencedStore::new(StoreSettings::new("token >= seen".parse()?));
    store.write(&write(new.token))?;
    assert_eq!(store.check(&write(old.token)), Err(Reason::Stale { seen: Token(42) }));
    assert_eq!(store.row(RowId(0)).value, Some(Value::Number(7)));
    Ok(())
}

#[test]
fn runs() {
    let parsed: Parsed = timeline::parse(&format!("{TEXT}expect S = \"B\"\n"));
    let run: Run = fencelab::run(&parsed.timeline);
    assert_eq!((run.all_passed(), run.outcome.impact()), (false, Impact::Harm));
    assert!(matches!(run.events[0].kind, EventKind::Granted { client: ClientId(0), .. }));
    assert!(matches!(
        run.expectations[..],
        [Checked { passed: false, actual: Actual::Value(_), .. }]
    ));
    let verdicts = verdict::judge(&parsed.timeline, &sim::simulate(&parsed.timeline).events);
    let lost: Property = "acknowledged-write-lost".parse().expect("it's a property");
    assert!(verdicts.iter().any(|it| it.property == lost && !it.holds()));
    let [zh, en]: [String; 2] =
        Lang::ALL.map(|lang| wording::outcome(run.outcome, &parsed.timeline.cast, lang));
    assert_ne!(zh, en);
}

#[test]
fn edits() {
    let parsed = timeline::parse(TEXT);
    let run = fencelab::run(&parsed.timeline);
    let handles: Vec<drag::Handle> = drag::handles(&parsed.timeline, &run);
    let pause = handles.iter().find(|it| it.kind == drag::HandleKind::PauseEnd).expect("a pause");
    assert_eq!(flip::flips(&parsed, &run, pause)[0].value, Ms(9_000));
    assert!(timeline::format(&pause.edit(TEXT, Ms(5_000)).apply(TEXT)).contains("A pause 5s"));

    let mistaken = "lock L\nA aquire\n";
    let mistake: Diagnostic = timeline::parse(mistaken).diagnostics.remove(0);
    assert_eq!((mistake.code(), mistake.severity), (Code::UnknownAction, Severity::Error));
    assert_eq!(mistake.fix.expect("it's a typo").apply(mistaken), "lock L\nA acquire\n");
}

#[test]
fn explores() {
    let options = Options {
        short_pauses: false,
        clocks_agree: true,
        in_order: true,
        faults: 0,
        only_clients_fail: false,
        states_max: 100_000,
    };
    let go_on = &mut |_: u32| ControlFlow::Continue(());
    let parsed = timeline::parse(TEXT);
    let explored: Result<Explored, Vec<Unsupported>> = explore::explore(&parsed, options, go_on);
    let explored = explored.expect("it can be explored");
    assert_eq!(explored.answer, Answer::Broken);
    assert!(timeline::parse(&explored.broken[0].text).is_readable());
    assert!(explore::fix(&parsed, options, go_on).is_some_and(|fix| fix.text != TEXT));
    let table = explore::policies(&parsed, StoreId(0), options, go_on).unwrap_or_default();
    assert!(
        table.iter().any(|it| it.policy == Policy::Greater && it.explored.answer == Answer::Safe)
    );
}
