//! Works out which work release 334499e7 counted for a student, so that a correction in its tables
//! survives our own fixes. A new submission changes these checksums too, and so still ends a correction.
//!
//! These are that release's rules, with its mistakes. They never decide a grade, so don't improve them.

use super::{class_list::Member, ownership::Delivery};
use crate::assign::{item, matching::Owner};
use std::collections::{BTreeMap, BTreeSet};

/// Keeps the time linear, however many rows match several students.
const DISPUTED_MAX: usize = 10;

/// For each member, the checksums that the release may have written for these deliveries.
pub fn checksums(members: &[Member], deliveries: &[Delivery]) -> Vec<BTreeSet<u32>> {
    let mut own = vec![Vec::new(); members.len()];
    let mut disputed = vec![Vec::new(); members.len()];
    let mut by_printed_row: BTreeMap<usize, Vec<&Delivery>> = BTreeMap::new();
    for delivery in deliveries {
        match &delivery.owner {
            Owner::One(member) => {
                own[*member].push(delivery);
                if let Some(row) = members[*member].printed_row {
                    by_printed_row.entry(row).or_default().push(delivery);
                }
            }
            Owner::Several(several) => {
                for member in several {
                    disputed[*member].push(delivery);
                }
            }
            Owner::Nobody => {}
        }
    }

    let mut all = Vec::new();
    for ((member, own), disputed) in members.iter().zip(own).zip(disputed) {
        let mut checksums = of_attempts(&own);
        // The release took a whole row of a roster in blocks for one student.
        if let Some(together) = member.printed_row.and_then(|row| by_printed_row.get(&row)) {
            checksums.extend(of_attempts(together));
        }
        // It gave a row with one student's id and another's name to one of the two.
        for row in disputed.into_iter().rev().take(DISPUTED_MAX) {
            checksums.extend(of_attempts(&[&own[..], &[row]].concat()));
        }
        all.push(checksums);
    }
    all
}

/// The latest attempt counted, or all of them where the release couldn't read their dates.
fn of_attempts(all: &[&Delivery]) -> BTreeSet<u32> {
    let mut latest = all.to_vec();
    latest.retain(|own| !all.iter().any(|other| other.attempt.was_after(&own.attempt)));

    let groups = [all, &latest].into_iter().filter(|group| !group.is_empty());
    groups
        .map(|group| item::checksum_with_copies(group.iter().flat_map(|delivery| &delivery.items)))
        .collect()
}
