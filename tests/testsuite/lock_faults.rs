//! What has to hold for every fault of the lock service, including those that are added later.

use fencelab::{
    run,
    sim::EventKind,
    timeline::{ast::LockFaultKind, parse},
};

#[test]
fn no_fault_makes_a_lease_expire_that_lasts_forever() {
    let of_one_server =
        LockFaultKind::ALL.into_iter().filter(|kind| !kind.as_text().starts_with("node"));
    for kind in of_one_server {
        let mut stories = ["", " 5", " 5s", " +5s"].into_iter().map(|argument| {
            parse(&format!("lock L  lease forever\nA acquire\nL {kind}{argument}\n23h B acquire\n"))
        });
        let story = stories.find(|story| story.is_readable()).expect("one of these arguments fits");
        let events = run(&story.timeline).events;
        let expires =
            events.iter().any(|event| matches!(event.kind, EventKind::LeaseExpired { .. }));
        assert!(!expires, "{}", story.text());
    }
}
