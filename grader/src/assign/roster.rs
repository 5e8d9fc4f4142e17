//! `--roster`: the instructor's class list decides who gets a row, and whose each file is. Whatever
//! the platform, work belongs to the one student whose id, address or name it carries.

mod attempt;
mod cells;
mod class_list;
mod directory;
mod header;
mod manifest;
mod ownership;
mod spelling;
mod timestamp;

use super::{
    detector::AnswerDetector,
    matching::Owner,
    student::{IdSource, Student},
    submission::Submission,
};
use crate::read::Download;
use class_list::Member;
use directory::Directory;
use fencelab::{say, wording::Lang};
use ownership::Delivery;
use std::{collections::BTreeMap, path::Path};

/// Work that isn't graded.
#[derive(Default)]
pub struct SetAside {
    /// The files and rows that match no student.
    pub of_nobody: Vec<String>,
    /// The files and rows that match several, each with those students.
    pub of_several: Vec<(String, Vec<String>)>,
    /// The students who have an earlier attempt.
    pub repeaters: Vec<String>,
}

pub struct Roster {
    members: Vec<Member>,
    directory: Directory,
}

impl Roster {
    /// # Errors
    /// Names the file, and says why it's no class list.
    pub fn read(path: &Path, lang: Lang) -> Result<Self, String> {
        let members = class_list::read(path, lang)?;
        Ok(Self { directory: Directory::new(&members), members })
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
        let mut by_member: Vec<Vec<Delivery>> = self.members.iter().map(|_| Vec::new()).collect();
        let mut refusals = BTreeMap::new();
        let mut set_aside = SetAside::default();
        for delivery in ownership::collect(downloads, &self.directory, detector, lang)? {
            match &delivery.owner {
                Owner::One(member) => by_member[*member].push(delivery),
                _ if !delivery.has_content() => {}
                Owner::Nobody => set_aside.of_nobody.push(delivery.place),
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

        let mut class = Vec::new();
        for (place, (member, mut deliveries)) in self.members.iter().zip(by_member).enumerate() {
            if drop_earlier_attempts(&mut deliveries) {
                set_aside.repeaters.push(member.title());
            }
            let refusal = if deliveries.is_empty() { refusals.remove(&place) } else { None };
            class.push(submission(member, deliveries, refusal));
        }
        Ok((class, set_aside))
    }
}

/// Returns whether there were any.
fn drop_earlier_attempts(deliveries: &mut Vec<Delivery>) -> bool {
    let attempts: Vec<_> = deliveries.iter().map(|delivery| delivery.attempt.clone()).collect();
    deliveries.retain(|delivery| !attempts.iter().any(|other| other.is_after(&delivery.attempt)));
    deliveries.len() < attempts.len()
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
    Submission { who: who.unwrap_or_else(|| member.title()), student, items, refusal }
}
