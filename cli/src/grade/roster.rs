//! `--roster`: the instructor's class list decides who gets a row, and whose each file is. Whatever
//! the platform, work belongs to the one student whose id, address or name it carries.

mod attempt;
mod cells;
mod class_list;
mod header;
mod index;
mod mention;
mod parcel;
mod spelling;
mod time;

pub use mention::Owner;

use super::{
    argument::Context,
    names::names,
    student::{HandedIn, Source, Student},
};
use class_list::Member;
use fencelab::{printable::visible, say, wording::Lang};
use mention::Directory;
use parcel::Parcel;
use std::path::{Path, PathBuf};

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

    /// The latest work of each student in the roster's order, and what to tell the instructor.
    ///
    /// # Errors
    /// For a path that isn't there, a zip that can't be read, or a download without files.
    pub fn collect(
        &self,
        paths: &[PathBuf],
        context: Context,
    ) -> Result<(Vec<HandedIn>, String), String> {
        let lang = context.lang;
        let mut by_member: Vec<Vec<Parcel>> = self.members.iter().map(|_| Vec::new()).collect();
        let mut strays = Vec::new();
        for parcel in parcel::collect(paths, &self.directory, context)? {
            match parcel.owner {
                Owner::One(member) => by_member[member].push(parcel),
                Owner::Nobody | Owner::Several(_) => strays.push(parcel),
            }
        }
        let mut class = Vec::new();
        let mut repeaters = Vec::new();
        for (place, (member, mut parcels)) in self.members.iter().zip(by_member).enumerate() {
            if drop_earlier_attempts(&mut parcels) {
                repeaters.push(member.title());
            }
            let mut shared = strays.iter().filter(|stray| stray.may_be_of(place));
            let refusal =
                shared.next().filter(|_| parcels.is_empty()).map(|stray| why_shared(stray, lang));
            class.push(handed_in(member, parcels, refusal));
        }
        let mut said = self.about_strays(&strays, lang);
        if !repeaters.is_empty() {
            let names = names(&repeaters, lang);
            said += &say!(lang,
                zh: "这些学生交了不止一次，只评最后一次：{names}。\n",
                en: "These students handed in more than once, and only their latest attempt counts: {names}.\n");
        }
        Ok((class, said))
    }

    /// Lists all of them, since each may be the work of a student who seems absent.
    fn about_strays(&self, strays: &[Parcel], lang: Lang) -> String {
        let mut of_nobody = String::new();
        let mut of_several = String::new();
        for stray in strays.iter().filter(|stray| stray.has_content()) {
            let place = visible(&stray.place).replace('\n', " ");
            let Owner::Several(members) = &stray.owner else {
                of_nobody += &format!("  {place}\n");
                continue;
            };
            let titles: Vec<String> =
                members.iter().map(|own| self.members[*own].title()).collect();
            let names = names(&titles, lang);
            of_several += &say!(lang, zh: "  {place}：{names}\n", en: "  {place}: {names}\n");
        }
        let mut said = String::new();
        if !of_nobody.is_empty() {
            said += &say!(lang,
                zh: "这些作业对不上名单里的任何学号、邮箱或姓名，没有评分。其中如果有学生的作业，请把名单里的学号写进文件名或那一行：\n{of_nobody}",
                en: "These weren't graded, because they match nobody in the roster by id, address or whole name. \
                     If any is a student's work, put their id from the roster into its name or row:\n{of_nobody}");
        }
        if !of_several.is_empty() {
            said += &say!(lang,
                zh: "这些作业能对上不止一名学生，没有评分。请在文件名或那一行里只写一个人的学号，名单里也要有学号；合作的作业，给每人复制一份：\n{of_several}",
                en: "These weren't graded, because they match more than one student. \
                     Have each file's name or row give only one id, as the roster has it. For a pair, make a copy for each student:\n{of_several}");
        }
        said
    }
}

/// Returns whether there were any.
fn drop_earlier_attempts(parcels: &mut Vec<Parcel>) -> bool {
    let attempts: Vec<_> = parcels.iter().map(|parcel| parcel.attempt.clone()).collect();
    parcels.retain(|parcel| !attempts.iter().any(|other| other.is_after(&parcel.attempt)));
    parcels.len() < attempts.len()
}

fn why_shared(Parcel { place, .. }: &Parcel, lang: Lang) -> String {
    say!(lang,
        zh: "{place}可能是这名学生的，但也能对上别的学生，所以没有评分。",
        en: "{place} may be this student's, but it wasn't graded, because it matches another student, too.")
}

fn handed_in(member: &Member, parcels: Vec<Parcel>, refusal: Option<String>) -> HandedIn {
    let source =
        if parcels.is_empty() && refusal.is_none() { Source::Absent } else { Source::Roster };
    let student = Student::new(member.id(), member.name(), source);
    let who = parcels.iter().map(|parcel| parcel.who.clone()).min();
    let works = parcels.into_iter().flat_map(|parcel| parcel.works).collect();
    HandedIn { who: who.unwrap_or_else(|| member.title()), student, works, refusal }
}
