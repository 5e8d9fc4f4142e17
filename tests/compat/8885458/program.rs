//! A program for release 8885458, with the paths that have been renamed since.

use fencelab::{
    differ::{Difference, differ},
    flip::{Flip, flips},
    handle::{Handle, HandleKind, handles},
    ids::{ClientId, LockId, RowId, StoreId},
    offer::{OFFERS_MAX, Offer, OfferKind, offers},
    say::{self, Lang},
    setting::{Choice, Setting, SettingKind, Way, settings},
    sim::{self, Expected, Instead, Met, Place, Run, What},
    store::{self, FencedStore, Policy, Reason, StoreSettings},
    time::Ms,
    timeline::{self, ast, parse},
    token::Token,
};

const TEXT: &str = "lock L  lease 10s  tokens from 41
store S  accepts token > seen
A acquire -> token=41
A pause 30s
lease expires
B acquire -> token=42 -> storage accepts
A resumes -> token=41 -> storage rejects
";

#[test]
fn runs() {
    let parsed = parse(TEXT);
    let run: Run = sim::run(&parsed.timeline);
    assert!(run.all_met() && !run.outcome.is_harm());
    assert!(matches!(run.expectations[0], Met { expected: Expected::Claim(_), line: 2, .. }));
    assert!(matches!(What::place(&What::Resumed { client: ClientId(0) }), Place::Client(_)));
    assert_ne!(Instead::Nothing, Instead::Granted);
    assert_ne!(ast::LockEvent::Snapshot, ast::LockEvent::Reset);
    assert_ne!(ast::StoreEvent::Snapshot, ast::StoreEvent::Restart);

    let unfenced = parse(&TEXT.replace("token > seen", "any"));
    let other = sim::run(&unfenced.timeline);
    assert!(!other.all_met() && other.outcome.is_harm());
    let difference: Option<Difference> =
        differ((&run, &parsed.timeline.cast), (&other, &unfenced.timeline.cast));
    assert!(difference.is_some());
}

#[test]
fn stores() {
    let mut store = FencedStore::new(StoreSettings::new(Policy::Greater));
    store.raise(LockId(0), RowId(0), Token(42)).expect("it's the first token");
    let late = store::Offer { token: Some(Token(41)), ..store::Offer::default() };
    assert_eq!(store.check(&late), Err(Reason::Stale { seen: Token(42) }));
}

#[test]
fn edits() {
    let parsed = parse(TEXT);
    let run = sim::run(&parsed.timeline);
    let all: Vec<Handle> = handles(&parsed.timeline, &run);
    let pause = all.iter().find(|it| it.kind == HandleKind::PauseEnd).expect("A is paused");
    let found: Vec<Flip> = flips(&parsed, &run, pause);
    assert_eq!(Ok(found[0].value), Ms::parse("9s"));

    let offered: Vec<Offer> = offers(&parsed, &run, Place::Client(ClientId(1)), Ms(12_000));
    let _: &OfferKind = &offered[0].kind;
    assert!(offered.len() <= OFFERS_MAX);
    assert!(!say::offer(&offered[0], &parsed.timeline.cast, Lang::En).is_empty());

    let setting: &Setting = &settings(&parsed)[0];
    let (kind, choice): (SettingKind, &Choice) = (setting.kind, &setting.choices[0]);
    let way: Way = choice.way;
    assert_ne!(say::setting(kind, Lang::En), say::way(way, Lang::En));

    let inserted = timeline::insert(&parsed, &run, "B renew", Ms(12_000));
    assert!(inserted.apply(TEXT).contains("B renew"));
    let pauses = |edit: timeline::Edit| edit.apply(TEXT).matches("pause").count();
    assert_eq!(timeline::delete(&parsed, 3).map(pauses), Some(0));
    assert_eq!(timeline::duplicate(&parsed, &run, 3, Ms(1_000)).map(pauses), Some(2));
}

#[test]
fn sentences() {
    let lang = Lang::from_tag("zh-CN").expect("it's Chinese");
    let (parsed, mistaken) = (parse(TEXT), parse("lock L\nA aquire\n"));
    let (run, cast) = (sim::run(&parsed.timeline), &parsed.timeline.cast);
    let (verdict, moment, mistake) =
        (&run.verdicts[0], run.moment(Ms(0)), &mistaken.diagnostics[0]);
    for sentence in [
        &*say::event(&run.events[0], cast, lang),
        &say::expectation(&run.expectations[0], cast, lang),
        &say::verdict(verdict, &run, cast, lang),
        &say::outcome(run.outcome, cast, lang),
        &say::place(Place::Lock(LockId(0)), cast, lang),
        &say::lock_state(LockId(0), &moment, cast, lang),
        &say::client_state(ClientId(0), &moment, cast, lang),
        &say::row_state((StoreId(0), RowId(0)), &parsed.timeline.stores[0], &moment, cast, lang),
        say::judged(verdict, lang),
        say::property(verdict.property, lang),
        say::outcome_in_short(run.outcome, lang),
        say::policy(Policy::Any, lang),
        say::limit::least(HandleKind::PauseEnd, lang),
        say::limit::greatest(lang),
        &say::diagnostic::message(mistake, lang),
        &say::diagnostic::help(mistake, lang),
        &say::diagnostic::fix_label(mistake, lang).expect("it's a typo"),
    ] {
        assert!(!sentence.is_ascii(), "{sentence}");
    }
    assert_eq!(timeline::ARG_CHARS_MAX, 160);
}
