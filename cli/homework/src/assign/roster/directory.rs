//! Finds the students that a file's name or a cell mentions: by an id, an email address or a whole
//! name. A part of a name is never enough.

use super::{
    class_list::Member,
    spelling::{atoms, folded, is_in_word, spellings},
};
use crate::{
    assign::{
        cells::plain_id,
        file_names::NUMBER_DIGITS_MIN,
        matching::{Owner, StudentIndex, Students},
    },
    read::{grading_sheet::participant, upload::stem},
    words::{self, is_chinese, is_date, is_impersonal, is_number},
};
use std::{collections::BTreeSet, ops::Range};

/// No id, address or name has more.
const ATOMS_MAX: usize = 12;

/// So many students are enough to see what their ids have in common.
const SAMPLE_SIZE: usize = 20;

/// Chinese has no spaces, so 张伟 is also the beginning of 张伟强. A name of two characters counts
/// only beside one of these words, or beside no Chinese at all.
const BEFORE_NAMES: &str = "班 级 组 号 名 生 业 验 案 告 交 版 院 系";
const AFTER_NAMES: &str = "的 第 作业 实验 答案 报告 代码 截图 说明 副本 修改 修订 最终 最新 提交 补交 重交 \
    同学 学号 数据 分布 课 计算 计科 软件 软工";

/// The students by all that can name them, in [`folded`] spelling.
#[derive(Default)]
pub struct Directory {
    ids: StudentIndex,
    /// Ids such as `14` or `pm`, which a date or a time could have as well.
    short_ids: StudentIndex,
    /// Without spaces, in each order of first and last name.
    names: StudentIndex,
    /// The words of each student's names.
    name_words: Vec<Vec<String>>,
    /// The same for the whole class.
    class_name_words: BTreeSet<String>,
    /// Each student's ids that are long numbers.
    numbers: Vec<Vec<String>>,
}

/// A place in a label that names one student, or several namesakes.
struct Mention<'d> {
    bytes: Range<usize>,
    students: &'d Students,
}

impl Directory {
    pub fn new(members: &[Member]) -> Self {
        let mut directory = Self::default();
        for (student, member) in members.iter().enumerate() {
            directory.name_words.push(Vec::new());
            let numbers =
                member.ids.iter().filter(|id| is_number(id) && id.len() >= NUMBER_DIGITS_MIN);
            directory.numbers.push(numbers.cloned().collect());
            for name in &member.names {
                for spelling in spellings(name) {
                    directory.add_name(&spelling, student);
                }
            }
        }
        let name_words: BTreeSet<String> = directory.name_words.concat().into_iter().collect();
        for (student, member) in members.iter().enumerate() {
            for id in member.ids.iter().map(|id| folded(id)) {
                directory.add_id(&id, student);
                // Platforms name files by the user name, which a list may have only in the address.
                if let Some((user, _)) =
                    id.split_once('@').filter(|(user, _)| !name_words.contains(*user))
                {
                    directory.add_id(user, student);
                }
                // Moodle's worksheet has `Participant 14`, and its download only the number.
                if let Some(number) = participant(&id).filter(|_| have_one_word(members, &id)) {
                    directory.short_ids.add(number, student);
                    directory.add_id(&id.replace(' ', "_"), student);
                }
            }
        }
        directory.class_name_words = name_words;
        directory
    }

    fn add_name(&mut self, name: &str, student: usize) {
        let mut parts = words::split(name);
        self.name_words[student].extend(parts.iter().map(|part| (*part).to_owned()));
        let mut spellings = Vec::new();
        for _ in 0..parts.len() {
            spellings.push(parts.concat());
            parts.rotate_left(1);
        }
        // Moodle writes 张伟 as `伟 张`. A last name has one character, or two.
        let characters: Vec<char> = parts.concat().chars().collect();
        if characters.iter().all(|character| is_chinese(*character)) {
            for length in 1..characters.len().min(3) {
                let (last_name, first_name) = characters.split_at(length);
                spellings.push([first_name, &[' '], last_name].concat().into_iter().collect());
            }
        }
        for spelling in spellings {
            self.names.add(&spelling, student);
        }
    }

    fn add_id(&mut self, id: &str, student: usize) {
        let id = without_leading_zeros(id);
        let is_short = if is_number(id) {
            id.len() < NUMBER_DIGITS_MIN
        } else {
            id.len() < 3 || is_impersonal(id)
        };
        let ids = if is_short { &mut self.short_ids } else { &mut self.ids };
        ids.add(id, student);
    }

    /// The one student whom every mention in these labels fits. An id tells namesakes apart, but
    /// one student's id beside another's name is nobody's for sure.
    pub fn owner(&self, labels: &[String]) -> Owner {
        let labels: Vec<String> = labels.iter().map(|label| folded(label)).collect();
        let mentions: Vec<Mention> = labels.iter().flat_map(|label| self.mentions(label)).collect();
        let mentioned: Students = mentions.iter().flat_map(|own| own.students).copied().collect();
        let mut fitting = mentioned.clone();
        fitting.retain(|student| mentions.iter().all(|own| own.students.contains(student)));
        if fitting.len() > 1 || mentions.is_empty() {
            let has_name = !mentions.is_empty();
            let mut by_short_id: Students =
                labels.iter().flat_map(|label| self.by_short_id(label, has_name)).collect();
            by_short_id.retain(|student| !has_name || fitting.contains(student));
            if !by_short_id.is_empty() {
                fitting = by_short_id;
            }
        }
        match Vec::from_iter(fitting)[..] {
            [student] if self.has_lookalike_number(&labels, student) => Owner::Nobody,
            [student] => Owner::One(student),
            [] if mentioned.is_empty() => Owner::Nobody,
            [] => Owner::Several(Vec::from_iter(mentioned)),
            ref namesakes => Owner::Several(namesakes.to_vec()),
        }
    }

    /// The same for a list's row. In a column of ids, even a short number can't be a coincidence,
    /// so it contradicts another student's name.
    pub fn owner_of_row(&self, labels: &[String], id: &str) -> Owner {
        let mut by_id = self.with_short_id(&folded(&plain_id(id)));
        let labels: Vec<String> = labels.iter().map(|label| plain_id(label)).collect();
        match self.owner(&labels) {
            Owner::One(student) if !by_id.is_empty() && !by_id.contains(&student) => {
                by_id.insert(student);
                Owner::Several(Vec::from_iter(by_id))
            }
            owner => owner,
        }
    }

    /// Whether a label has the student's whole name, or only words of it. True if the roster has no name for them.
    pub fn fits_name(&self, label: &str, student: usize) -> bool {
        let label = folded(label);
        let own = &self.name_words[student];
        let is_part = words::split(&label).iter().all(|word| own.iter().any(|own| own == word));
        own.is_empty()
            || is_part
            || self.mentions(&label).iter().any(|mention| {
                mention.students.contains(&student) && self.id_at(&label, &mention.bytes).is_none()
            })
    }

    /// Whether a name has a word of a classmate's name, and none of this student's.
    pub fn resembles_classmate(&self, name: &str, student: usize) -> bool {
        let name = folded(name);
        let words = words::split(&name);
        let has_own_word = self.name_words[student].iter().any(|own| words.contains(&own.as_str()));
        !has_own_word
            && words.iter().any(|word| word.len() > 1 && self.class_name_words.contains(*word))
    }

    /// Whether the labels have a number that is like the student's own, but isn't it. It may be a
    /// namesake's from another class.
    fn has_lookalike_number(&self, labels: &[String], student: usize) -> bool {
        let atoms =
            labels.iter().flat_map(|label| atoms(label).into_iter().map(|atom| &label[atom]));
        let found: Vec<&str> = atoms.filter(|atom| is_number(atom)).collect();
        let own = &self.numbers[student];
        !own.iter().any(|id| found.contains(&&**id))
            && own
                .iter()
                .any(|id| found.iter().any(|number| is_like(number, id) && !is_date(number)))
    }

    /// Leaves out those within a longer one: `Li Wei` in `Li Wei Chen`.
    fn mentions(&self, label: &str) -> Vec<Mention<'_>> {
        let atoms = atoms(label);
        let mut all = Vec::new();
        for (first, start) in atoms.iter().map(|atom| atom.start).enumerate() {
            let mut joined = String::new();
            for atom in atoms[first..].iter().take(ATOMS_MAX) {
                joined += &label[atom.clone()];
                let bytes = start..atom.end;
                let found =
                    self.id_at(label, &bytes).or_else(|| self.name_at(label, &bytes, &joined));
                all.extend(found.map(|students| Mention { bytes, students }));
            }
        }
        let spans: Vec<Range<usize>> = all.iter().map(|mention| mention.bytes.clone()).collect();
        all.retain(|own| !spans.iter().any(|other| is_within(&own.bytes, other)));
        all
    }

    /// `bchen` isn't in `bchen2`, but `2026001` is in `ana2026001`.
    fn id_at(&self, label: &str, bytes: &Range<usize>) -> Option<&Students> {
        let id = &label[bytes.clone()];
        let before = &label[..bytes.start];
        let after = &label[bytes.end..];
        let is_part_of_word = before.ends_with(is_in_word) || after.starts_with(is_in_word);
        let is_part_of_address =
            before.ends_with('.') && id.contains('@') || after.starts_with('@');
        let students = self.ids.get(without_leading_zeros(id))?;
        (is_number(id) || !is_part_of_word && !is_part_of_address).then_some(students)
    }

    /// `joined` is the text at `bytes`, without its separators.
    fn name_at(&self, label: &str, bytes: &Range<usize>, joined: &str) -> Option<&Students> {
        let students = self.names.get(joined).or_else(|| self.names.get(&label[bytes.clone()]))?;
        if joined.chars().count() > 2 || !joined.contains(is_chinese) {
            return Some(students);
        }
        let before = &label[..bytes.start];
        let after = &label[bytes.end..];
        let begins_name = !before.ends_with(is_chinese)
            || BEFORE_NAMES.split(' ').any(|word| before.ends_with(word));
        let ends_name = !after.starts_with(is_chinese)
            || AFTER_NAMES.split(' ').any(|word| after.starts_with(word));
        (begins_name && ends_name).then_some(students)
    }

    /// A short id counts as a whole cell, as a file's first word, or between underscores beside
    /// the student's name: `ruiz_14_…`. `has_name` says that the whole name was found.
    fn by_short_id(&self, label: &str, has_name: bool) -> Students {
        let mut own_words = words::split(stem(label));
        own_words.retain(|word| !is_impersonal(word));
        let mut students = self.with_short_id(stem(label.trim()));
        if let Some(first) = own_words.first()
            && (has_name || first.len() > 2 || own_words.len() == 1 && !is_number(first))
        {
            students.extend(self.with_short_id(first));
        }
        for field in inner_fields(label) {
            let mut named = self.with_short_id(field);
            named.retain(|student| has_name || self.has_part_of_name(label, *student));
            students.extend(named);
        }
        students
    }

    /// Whether a name has this student's own number between underscores, as in `Ana Ruiz_14_…`.
    /// `None` if it has no number there.
    pub fn has_own_number(&self, label: &str, student: usize) -> Option<bool> {
        let mut numbers = inner_fields(label);
        numbers.retain(|field| is_number(field) && !is_date(field));
        let is_own = numbers.iter().any(|number| {
            self.with_short_id(number).contains(&student)
                || self.numbers[student].iter().any(|id| id == number)
        });
        (!numbers.is_empty()).then_some(is_own)
    }

    fn with_short_id(&self, id: &str) -> Students {
        self.short_ids.get(without_leading_zeros(id)).cloned().unwrap_or_default()
    }

    fn has_part_of_name(&self, label: &str, student: usize) -> bool {
        self.name_words[student].iter().any(|word| word.len() > 2 && label.contains(word))
    }
}

/// A school's numbers have one length, and begin with the year.
fn is_like(number: &str, id: &str) -> bool {
    number.len() == id.len() && number[..3] == id[..3]
}

/// Whether most students have an id that differs from this one only in its number.
fn have_one_word(members: &[Member], id: &str) -> bool {
    let word = id.trim_end_matches(char::is_numeric);
    let first = members.iter().take(SAMPLE_SIZE);
    let alike =
        first.clone().filter(|member| member.ids.iter().any(|own| folded(own).starts_with(word)));
    word.ends_with(' ') || 2 * alike.count() > first.count()
}

/// The parts of a name that have an underscore on both sides.
fn inner_fields(label: &str) -> Vec<&str> {
    let mut fields: Vec<&str> = label.split('_').skip(1).collect();
    fields.pop();
    fields
}

fn is_within(inner: &Range<usize>, outer: &Range<usize>) -> bool {
    inner != outer && outer.start <= inner.start && inner.end <= outer.end
}

/// Excel drops them from a roster's numbers.
fn without_leading_zeros(id: &str) -> &str {
    if is_number(id) { id.trim_start_matches('0') } else { id }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CLASS: [(&str, &str); 12] = [
        ("aruiz|ana@x.edu", "Ruiz, Ana M."),
        ("bchen|201", "Bo Chen"),
        ("0088121|jm.munoz@x.edu", "José Muñoz"),
        ("2026001|Participant 14", "张伟"),
        ("2026002|Participant 16", "张伟"),
        ("2026003", "李明"),
        ("2026004", "李明华"),
        ("20261005", "Li Wei"),
        ("pm", "Li Wei Chen"),
        ("12", "Zoë O’Brien"),
        ("01", "Søren Müller-Groß"),
        ("02", "Søren Müller-Groß"),
    ];

    fn owner(path: &str) -> Owner {
        let members = CLASS.map(|(ids, name)| Member {
            ids: ids.split('|').map(str::to_owned).collect(),
            names: vec![name.to_owned()],
            printed_row: None,
            has_rounded_id: false,
        });
        Directory::new(&members).owner(&path.split('/').map(str::to_owned).collect::<Vec<_>>())
    }

    #[test]
    fn an_id_an_address_or_a_whole_name_is_enough() {
        for (path, student) in [
            ("HW3 Fencing_aruiz_attempt_2026-10-05-21-14-02_price.sql", 0),
            ("55012-7781 - Ana Ruiz - Oct 12, 2026 214 PM/price.sql", 0),
            ("hw3/AnaRuiz.sql", 0),
            ("ana@x.edu/price.sql", 0),
            ("ruizana_LATE_77_9001_price.sql", 0),
            ("chenrobert_201_9001_price.sql", 1),
            ("hw3-201/price.sql", 1),
            ("hw3-jm.munoz", 2),
            ("MUNOZ_Jose.docx", 2),
            ("88121.sql", 2),
            ("２０２６００１张伟.sql", 3),
            ("伟 张_16_assignsubmission_file/a.sql", 4),
            ("Participant_14_assignsubmission_file/a.sql", 3),
            ("计科1班李明的作业(1).sql", 5),
            ("李明华作业.sql", 6),
            ("wei.li.sql", 7),
            ("01 Soren MUELLER-GROSS.zip", 10),
            ("02.sql", 11),
            ("Li Wei Chen.sql", 8),
            ("hw3-pm/price.sql", 8),
            ("Zoe OBrien_201_assignsubmission_file", 9),
        ] {
            assert_eq!(owner(path), Owner::One(student), "{path}");
        }
    }

    #[test]
    fn what_only_resembles_a_student_is_nobodys() {
        for path in [
            "Ana.sql",
            "Ana Gomez.sql",
            "bchen2.sql",
            "de.ana@x.edu",
            "李明强作业.sql",
            "2026-10-05 12 PM.sql",
            "Zed Quinn_201_assignsubmission_file/a.sql",
            "20260011.sql",
            "2026999_李明.sql",
        ] {
            assert_eq!(owner(path), Owner::Nobody, "{path}");
        }
    }

    #[test]
    fn namesakes_pairs_and_a_wrong_id_match_several() {
        for (path, students) in [
            ("张伟.sql", [3, 4]),
            ("Ana Ruiz and Bo Chen.sql", [0, 1]),
            ("aruiz/bchen.sql", [0, 1]),
            ("2026004李明.sql", [5, 6]),
        ] {
            assert_eq!(owner(path), Owner::Several(students.to_vec()), "{path}");
        }
    }
}
