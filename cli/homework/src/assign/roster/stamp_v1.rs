//! Works out the checksums in stamps of version 1, which releases 334499e7 and 6db2e749 wrote into grade tables.
//! They counted other work for some students than we do today, and a correction has to survive that.
//! A new submission changes these checksums too, unless those releases would have missed it.
//!
//! These are those releases' rules, with their mistakes. They never decide a grade, so don't improve them.

use super::{
    attempt::{self, Attempt},
    class_list::Member,
    ownership::{Delivery, Signature},
};
use crate::assign::{item, matching::Owner};
use std::collections::{BTreeMap, BTreeSet};

/// Keeps the time linear, however many rows match several students.
const DISPUTED_MAX: usize = 10;

/// For each member, the checksums that a release may have written for these deliveries.
pub fn checksums(members: &[Member], deliveries: &[Delivery]) -> Vec<BTreeSet<u32>> {
    let mut own = vec![Vec::new(); members.len()];
    let mut disputed = vec![Vec::new(); members.len()];
    let mut by_printed_row: BTreeMap<usize, Vec<&Delivery>> = BTreeMap::new();
    for delivery in deliveries {
        match v1_owner(delivery) {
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

    let has_rows = deliveries.iter().any(|delivery| delivery.v1_reading.is_some());
    let mut all = Vec::new();
    for ((member, own), disputed) in members.iter().zip(own).zip(disputed) {
        let mut checksums = of_attempts(&own);
        if has_rows {
            checksums.extend(of_release_6db2e749(&own));
        }
        // Release 334499e7 took a whole row of a roster in blocks for one student.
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

pub fn had_same_owner(delivery: &Delivery) -> bool {
    *v1_owner(delivery) == delivery.owner && v1_signature(delivery) != Signature::LikeClassmate
}

fn v1_owner(delivery: &Delivery) -> &Owner {
    delivery.v1_reading.as_ref().map_or(&delivery.owner, |v1_reading| &v1_reading.owner)
}

fn v1_attempt(delivery: &Delivery) -> &Attempt {
    delivery.v1_reading.as_ref().map_or(&delivery.attempt, |v1_reading| &v1_reading.attempt)
}

fn v1_signature(delivery: &Delivery) -> Signature {
    delivery.v1_reading.as_ref().map_or(delivery.signature, |v1_reading| v1_reading.signature)
}

/// The checksum of the latest attempt, if the list was CSV, and if it was a workbook.
fn of_release_6db2e749(all: &[&Delivery]) -> [u32; 2] {
    let mut all = all.to_vec();
    if all.iter().any(|own| v1_signature(own) == Signature::Fits && own.has_content()) {
        all.retain(|own| v1_signature(own) != Signature::LikeClassmate);
    }

    let in_csv: Vec<Attempt> = all.iter().map(|own| v1_attempt(own).clone()).collect();
    let mut in_workbook = in_csv.clone();
    for attempt in &mut in_workbook {
        for time in attempt.column_times.values_mut().chain(&mut attempt.time) {
            time.forget_midnight();
        }
    }
    [in_csv, in_workbook].map(|attempts| {
        let are_latest = attempt::are_latest(&Vec::from_iter(&attempts));
        let latest = all.iter().zip(are_latest).filter(|(_, is_latest)| *is_latest);
        item::checksum(latest.flat_map(|(delivery, _)| &delivery.items))
    })
}

/// The latest attempt counted, or all of them where release 334499e7 couldn't read their dates.
fn of_attempts(all: &[&Delivery]) -> BTreeSet<u32> {
    let mut latest = all.to_vec();
    latest.retain(|own| !all.iter().any(|other| v1_attempt(other).was_after(v1_attempt(own))));

    let groups = [all, &latest].into_iter().filter(|group| !group.is_empty());
    groups
        .map(|group| item::checksum_with_copies(group.iter().flat_map(|delivery| &delivery.items)))
        .collect()
}
