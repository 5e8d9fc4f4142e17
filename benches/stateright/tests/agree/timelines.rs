//! Timelines: both find the same lost writes, and the same tokens that go backward.

use crate::explored;
use fencelab::{
    explore::{Explorer, Options, Problem},
    timeline::ast::Property,
};
use fencelab_stateright::{
    Check, Scenario,
    Step::{self, Acquire, Raise, Read, Release, Write, WriteFromRead},
};
use stateright::{Checker, Model};

const PLAIN: &[Step] = &[Acquire, Write];
const POLITE: &[Step] = &[Acquire, Write, Release];
const TWICE: &[Step] = &[Acquire, Write, Write, Release];
const AGAIN: &[Step] = &[Acquire, Write, Acquire, Write];
const OLD_READ: &[Step] = &[Acquire, Read, WriteFromRead];
const RAISED: &[Step] = &[Acquire, Raise, Read, WriteFromRead, Release];
const LATE_RAISE: &[Step] = &[Acquire, Read, Raise, WriteFromRead];

#[test]
fn both_find_the_same_problems() {
    let programs = [PLAIN, POLITE, TWICE, AGAIN, OLD_READ, RAISED, LATE_RAISE];
    let mut all = Vec::new();
    for (place, one) in programs.iter().enumerate() {
        all.push(vec![*one]);
        all.extend(programs[place..].iter().map(|other| vec![*one, *other]));
    }
    all.extend([vec![PLAIN, RAISED, OLD_READ], vec![POLITE, POLITE, RAISED]]);
    let mut broken = 0;
    for clients in all {
        for check in [Check::Any, Check::Greater, Check::GreaterOrEqual] {
            let clients = clients.iter().map(|steps| steps.to_vec()).collect();
            let scenario = Scenario { check, lean: false, clients };
            let text = scenario.text();
            let ours = explored(&text, Explorer::new(Options::default()));
            let lean = Scenario { lean: true, ..scenario.clone() };
            let theirs = [scenario, lean].map(|model| model.checker().spawn_bfs().join());
            for (property, findings) in [
                (Property::AcknowledgedWriteLost, &ours.broken),
                (Property::TokensRegressed, &ours.possible),
            ] {
                let found = findings.iter().any(|it| it.problem == Problem::Property(property));
                let expected =
                    theirs.each_ref().map(|it| it.discovery(property.as_text()).is_some());
                assert_eq!([found; 2], expected, "{property} in\n{text}");
                broken += usize::from(found);
            }
        }
    }
    assert!(broken > 50, "{broken}: most scenarios without a fence can go wrong");
}
