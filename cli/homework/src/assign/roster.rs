//! `--roster`: the instructor's class list decides who gets a row, and whose each file is. Whatever
//! the platform, work belongs to the one student whose id, address or name it carries.

mod attempt;
mod blocks;
mod class_list;
mod clock;
mod directory;
mod header;
mod manifest;
mod ownership;
mod remarks;
mod spelling;
mod stamp_v1;
mod stamp_v1_clock;
mod timestamp;

use super::{
    detector::AnswerDetector,
    item,
    matching::Owner,
    student::{IdSource, Student},
    submission::Submission,
};
use crate::read::{Download, guesses::Guesses};
use class_list::Member;
use directory::Directory;
use fencelab::{say, wording::Lang};
use ownership::{Delivery, Signature};
use std::{
    collections::{BTreeMap, BTreeSet},
    path::Path,
};

/// Work that isn't graded.
#[derive(Default)]
pub struct SetAside {
    /// The files and rows that match no student.
    pub of_nobody: Vec<String>,
    /// The files that match no student and can't be read, each with the reason.
    pub unread: Vec<(String, String)>,
    /// The files and rows that match several, each with those students.
    pub of_several: Vec<(String, Vec<String>)>,
    /// The students who have an earlier attempt.
    pub repeaters: Vec<String>,
    /// The files and rows with a student's id and an unknown name.
    pub other_names: Vec<OtherName>,
    /// The checksums of the work that matches no student: of each file or row, and of each folder.
    pub checksums: BTreeSet<u32>,
}

pub struct OtherName {
    pub place: String,
    /// Whose id it has.
    pub student: String,
    pub is_left_out: bool,
}

pub struct Roster {
    members: Vec<Member>,
    directory: Directory,
}

impl Roster {
    /// # Errors
    /// Names the file, and says why it's no class list.
    pub fn read(path: &Path, guesses: &mut Guesses, lang: Lang) -> Result<Self, String> {
        let members = class_list::read(path, guesses, lang)?;
        Ok(Self { directory: Directory::new(&members), members })
    }

    pub fn has_rounded_ids(&self) -> bool {
        self.members.iter().any(|member| member.has_rounded_id)
    }

    /// The student whom these file names or cells name.
    pub fn owner(&self, labels: &[String]) -> Owner {
        self.directory.owner(labels)
    }

    /// The latest work of each student, in the roster's order.
    ///
    /// # Errors
    /// For a zip that can't be read, or a download without files.
    pub fn assign(
        &self,
        downloads: Vec<Download>,
        detector: &dyn AnswerDetector,
        lang: Lang,
    ) -> Result<(Vec<Submission>, SetAside), String> {
        let all = ownership::collect(downloads, &self.directory, detector, lang)?;
        let mut v1_checksums = stamp_v1::checksums(&self.members, &all);

        let mut by_member: Vec<Vec<Delivery>> = self.members.iter().map(|_| Vec::new()).collect();
        let mut refusals = BTreeMap::new();
        let mut set_aside = SetAside { checksums: unowned_checksums(&all), ..SetAside::default() };
        for delivery in all {
            match &delivery.owner {
                Owner::One(member) => by_member[*member].push(delivery),
                _ if !delivery.has_content() => {}
                Owner::Nobody => match delivery.why_unread() {
                    Some(why) => set_aside.unread.push((delivery.place.clone(), why.to_owned())),
                    None => set_aside.of_nobody.push(delivery.place),
                },
                Owner::Several(members) => {
                    for member in members {
                        refusals.entry(*member).or_insert_with(|| why_shared(&delivery, lang));
                    }
                    let titles =
                        members.iter().map(|member| self.members[*member].title()).collect();
                    set_aside.of_several.push((delivery.place, titles));
                }
            }
        }

        let why_absent = why_unread(&set_aside, lang);
        let mut class = Vec::new();
        for (place, (member, mut deliveries)) in self.members.iter().zip(by_member).enumerate() {
            set_aside.other_names.extend(drop_other_names(member, &mut deliveries));
            let replaced = take_replaced_attempts(&mut deliveries);
            let earlier = replaced.iter().flatten().filter(|own| !own.attempt.is_unfinished);
            if checksum(earlier.chain(&deliveries)) != checksum(&deliveries) {
                set_aside.repeaters.push(member.title());
            }
            let refusal = if deliveries.is_empty() { refusals.remove(&place) } else { None };
            let replaced = replaced.into_iter().map(|attempt| submission(member, attempt, None));
            let had_same_owner = deliveries.iter().all(stamp_v1::had_same_owner);
            let mut submission = submission(member, deliveries, refusal);
            submission.had_same_owner = had_same_owner;
            submission.replaced =
                replaced.filter(|attempt| item::has_work(&attempt.items)).collect();
            submission.v1_checksums = std::mem::take(&mut v1_checksums[place]);
            if submission.student.source == IdSource::Absent {
                submission.refusal.clone_from(&why_absent);
            }
            class.push(submission);
        }
        Ok((class, set_aside))
    }
}

/// A row that seems to be a classmate's replaces no work that's surely the student's. Any other name counts,
/// since students type nicknames and pinyin. Both kinds are reported.
fn drop_other_names(member: &Member, deliveries: &mut Vec<Delivery>) -> Vec<OtherName> {
    let has_sure_work =
        deliveries.iter().any(|own| own.signature == Signature::Fits && own.has_content());
    let is_left_out =
        |delivery: &Delivery| has_sure_work && delivery.signature == Signature::LikeClassmate;

    let mut found = Vec::new();
    for delivery in deliveries.iter().filter(|delivery| delivery.signature != Signature::Fits) {
        found.push(OtherName {
            place: delivery.place.clone(),
            student: member.title(),
            is_left_out: is_left_out(delivery),
        });
    }
    deliveries.retain(|delivery| !is_left_out(delivery));
    found
}

/// Leaves the attempt that counts, and returns the deliveries of each other one.
fn take_replaced_attempts(deliveries: &mut Vec<Delivery>) -> Vec<Vec<Delivery>> {
    let attempts: Vec<_> = deliveries.iter().map(|delivery| &delivery.attempt).collect();
    let are_latest = attempt::are_latest(&attempts);

    let mut replaced: Vec<Vec<Delivery>> = Vec::new();
    for (delivery, is_latest) in std::mem::take(deliveries).into_iter().zip(are_latest) {
        if is_latest {
            deliveries.push(delivery);
        } else if let Some(files) =
            replaced.iter_mut().find(|files| is_same_attempt(&files[0], &delivery))
        {
            files.push(delivery);
        } else {
            replaced.push(vec![delivery]);
        }
    }
    replaced
}

fn is_same_attempt(one: &Delivery, other: &Delivery) -> bool {
    !one.is_row() && !one.attempt.is_after(&other.attempt) && !other.attempt.is_after(&one.attempt)
}

fn checksum<'d>(deliveries: impl IntoIterator<Item = &'d Delivery>) -> u32 {
    item::checksum(deliveries.into_iter().flat_map(|delivery| &delivery.items))
}

/// Nothing says which files are one student's, so each level of their paths counts.
fn unowned_checksums(deliveries: &[Delivery]) -> BTreeSet<u32> {
    let mut groups: BTreeMap<&str, Vec<&Delivery>> = BTreeMap::new();
    for delivery in deliveries.iter().filter(|own| own.owner == Owner::Nobody && own.has_content())
    {
        let place = delivery.place.as_str();
        let folders = place.match_indices('/').map(|(end, _)| &place[..end]);
        for path in folders.chain([place]) {
            groups.entry(path).or_default().push(delivery);
        }
    }
    groups.into_values().map(checksum).collect()
}

/// A file that wasn't read may have the work of each student who seems absent.
fn why_unread(set_aside: &SetAside, lang: Lang) -> Option<String> {
    let (place, why) = set_aside.unread.first()?;
    Some(say!(lang,
        zh: "这名学生的作业可能在没能读取的{place}里。{why}",
        en: "This student's work may be in {place}, which wasn't read. {why}"))
}

fn why_shared(Delivery { place, .. }: &Delivery, lang: Lang) -> String {
    say!(lang,
        zh: "{place}可能是这名学生的，但也能对上别的学生，所以没有评分。",
        en: "{place} may be this student's, but it wasn't graded, because it matches another student, too.")
}

fn submission(member: &Member, deliveries: Vec<Delivery>, refusal: Option<String>) -> Submission {
    let source = if deliveries.is_empty() && refusal.is_none() {
        IdSource::Absent
    } else {
        IdSource::Roster
    };
    let student = Student::new(member.id(), member.name(), source);
    let who = deliveries.iter().map(|delivery| delivery.who.clone()).min();
    let items = deliveries.into_iter().flat_map(|delivery| delivery.items).collect();
    let who = who.unwrap_or_else(|| member.title());
    Submission { refusal, ..Submission::new(who, student, items) }
}
