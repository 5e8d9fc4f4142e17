//! Gives a story another lease, and keeps the story: the worker that waited for the lease to expire still does.

use crate::draw::picture::Picture;
use fencelab::{
    edit::drag::{Handle, HandleKind},
    sim::EventKind,
    time::Ms,
    timeline::{Edit, ast::When, set_time},
};

/// The handle at the end of the lease of the lock that's declared on this line. A lock that's never granted has none.
pub(super) fn lease_handle(picture: &Picture, lock_line: u32) -> Option<&Handle> {
    picture.handles.iter().find(|it| it.kind == HandleKind::LeaseEnd && it.line == lock_line)
}

/// The text with this length for the lease. The first grant after an expiry moves by as much, with the lines below it.
pub(super) fn with_lease(picture: &Picture, lease: &Handle, length: Ms) -> String {
    let (text, length) = (picture.parsed.text(), length.clamp(lease.min, Ms::MAX));
    let events = picture.run.events.iter();
    let mut after_expiry =
        events.skip_while(|it| !matches!(it.kind, EventKind::LeaseExpired { .. }));
    let grant = after_expiry.find(|it| matches!(it.kind, EventKind::Granted { .. }));
    // A queued worker asked before the expiry, and needs no new time.
    let first_line = grant.and_then(|grant| {
        grant.line.filter(|line| start_of(picture, *line).is_some_and(|start| start >= lease.at))
    });
    let moved = |start: Ms| start.plus(length).minus(lease.value);
    let mut edits = first_line.map_or_else(Vec::new, |line| moved_lines(picture, line, moved));
    let place = edits.partition_point(|edit| edit.span.start < lease.span.start);
    edits.insert(place, lease.edit(text, length));
    applied(text, &edits)
}

/// The line's absolute start time, such as `11s`. `None` for a line that counts from the one above, such as `+1s`.
pub(super) fn start_of(picture: &Picture, number: u32) -> Option<Ms> {
    let line = picture.timeline().lines.iter().find(|line| line.number == number)?;
    if let When::At(start) = line.when { Some(start.value) } else { None }
}

/// Edits that move this line and those below it, so that the steps keep their order.
pub(super) fn moved_lines(picture: &Picture, first: u32, moved: impl Fn(Ms) -> Ms) -> Vec<Edit> {
    let lines = picture.timeline().lines.iter().filter(|line| line.number >= first);
    let edit = |when: When| match when {
        When::At(start) => Some(set_time(picture.parsed.text(), start.span, moved(start.value))),
        When::After(_) | When::Next(_) => None,
    };
    lines.filter_map(|line| edit(line.when)).collect()
}

/// Applies edits that are in the text's order. The last goes first, so that none moves the place of another.
pub(super) fn applied(text: &str, edits: &[Edit]) -> String {
    edits.iter().rev().fold(text.to_owned(), |text, edit| edit.apply(&text))
}

#[cfg(test)]
mod tests {
    use super::*;
    use fencelab::program::Document;

    fn with_seconds(text: &str, seconds: u32) -> String {
        let picture = Picture::of_document(&Document::parse(text));
        let lease = lease_handle(&picture, picture.timeline().locks[0].line);
        with_lease(&picture, lease.expect("it has a lease"), Ms(seconds * 1_000))
    }

    #[test]
    fn the_next_holder_follows_the_lease_at_each_typed_digit() {
        let story = |[lease, request, write]: [u32; 3]| {
            format!(
                "lock L  lease {lease}s\nstore S\n0s A acquire\n1s A pause 18s\n2s A write +1\n{request}s B acquire\n{write}s B write +1\n"
            )
        };
        let first_digit = with_seconds(&story([10, 11, 13]), 1);
        assert_eq!(first_digit, story([1, 2, 4]));
        assert_eq!(with_seconds(&first_digit, 15), story([15, 16, 18]));
    }

    #[test]
    fn a_worker_that_waits_for_no_expiry_stays() {
        for steps in ["2s A release\n3s B acquire\n", "2s B acquire\n"] {
            let text = format!("lock L  lease 10s  queue\n0s A acquire\n{steps}");
            assert_eq!(with_seconds(&text, 30), text.replace("10s", "30s"));
        }
    }
}
