//! Whose a file, a folder or a line is. That takes the whole class: a number in everybody's name is nobody's id.

use super::{
    matching::{NameIndex, StudentIndex},
    platform,
    student::{IdSource, Student},
};
use crate::{
    read::upload::stem,
    words::{self, SEPARATORS, digits, is_date},
};
use std::collections::{BTreeMap, BTreeSet};

/// A word with fewer digits is no student number, but a year or the number of an exercise.
pub const NUMBER_DIGITS_MIN: usize = 5;

/// The student for each of a class's names.
pub fn of_class(files: &[&str]) -> Vec<Student> {
    let known = platform::students(files);
    let unknown = files.iter().zip(&known).filter(|(_, student)| student.is_none());
    let no_ids = numbers_that_are_no_ids(&unknown.map(|(file, _)| stem(file)).collect());
    let all = files.iter().zip(known);
    all.map(|(file, known)| known.unwrap_or_else(|| of_stem(stem(file), &no_ids))).collect()
}

/// What two of a class's files or folders share if they belong together. Similar names aren't enough.
pub fn merge_key(file: &str, student: &Student) -> (Student, String) {
    let name = if student.is_from_platform() { "" } else { stem(file) };
    (student.clone(), name.to_owned())
}

/// The groups of rows that may be one student's, by their places.
pub fn lookalikes(students: &[&Student]) -> Vec<Vec<usize>> {
    let mut ids = StudentIndex::default();
    let mut names_with_id = NameIndex::default();
    let mut names_without_id = NameIndex::default();
    let mut groups: Vec<Vec<usize>> = vec![Vec::new(); students.len()];
    let mut group_of: Vec<usize> = Vec::new();
    for (place, student) in students.iter().enumerate() {
        let name = words::personal(&student.name);
        let mut alike = names_without_id.overlapping(&name);
        // Where both have an id, their names don't matter.
        if has_own_id(student) {
            alike.extend(ids.all(&student.id));
            ids.add(&student.id, place);
            names_with_id.add(name, place);
        } else {
            alike.extend(names_with_id.overlapping(&name));
            names_without_id.add(name, place);
        }

        let group = alike.iter().map(|other| group_of[*other]).min().unwrap_or(place);
        groups[group].push(place);
        group_of.push(group);
    }
    groups.retain(|group| group.len() > 1);
    groups
}

fn has_own_id(student: &Student) -> bool {
    !student.id.is_empty() && !is_date(&student.id) && student.source != IdSource::Counter
}

fn numbers(stem: &str) -> impl Iterator<Item = &str> {
    let words = stem.split(|sign: char| !sign.is_ascii_alphanumeric());
    words.filter(|word| digits(word) >= NUMBER_DIGITS_MIN)
}

/// Dates, course codes and class numbers: different students have them.
fn numbers_that_are_no_ids<'s>(stems: &BTreeSet<&'s str>) -> BTreeSet<&'s str> {
    let mut owners: BTreeMap<&str, Vec<BTreeSet<String>>> = BTreeMap::new();
    for stem in stems {
        for number in numbers(stem) {
            owners.entry(number).or_default().push(words::personal(stem));
        }
    }
    let mut shared = BTreeSet::new();
    for (number, names) in &owners {
        let shortest = names.iter().min_by_key(|name| name.len()).into_iter().flatten();
        let is_in_all = |word: &String| names.iter().all(|name| name.contains(word));
        if names.len() > 1 && !shortest.clone().all(is_in_all) {
            shared.insert(*number);
        }
    }
    // Where most have only such numbers, the rest is another class's or another day's.
    let numbered = stems.iter().filter(|stem| numbers(stem).next().is_some());
    let (with_own, without): (Vec<&&str>, Vec<&&str>) =
        numbered.partition(|stem| numbers(stem).any(|number| !shared.contains(number)));
    if with_own.len() < without.len() { owners.into_keys().collect() } else { shared }
}

/// `2026001-张三`, as 学习通 has it. The class may be in front, and the name may come first.
fn of_stem(stem: &str, no_ids: &BTreeSet<&str>) -> Student {
    if numbers(stem).next().is_none() {
        return Student::new("", stem, IdSource::FileName);
    }
    let stem = words::without_ending(stem);
    let is_class = |word: &str| stem.contains(&format!("{word}班"));
    // A student number may look like a date, too, so that counts only beside another number.
    let own = numbers(stem).filter(|number| !no_ids.contains(number));
    let own: BTreeSet<&str> = own.collect();
    let rank = |word: &str| (!is_class(word), !is_date(word), digits(word));
    let id = own.iter().copied().max_by_key(|word| rank(word));
    if own.iter().filter(|word| Some(rank(word)) == id.map(rank)).count() > 1 {
        return Student::new("", stem, IdSource::SeveralIds);
    }
    let Some((id, (before, after))) = id.and_then(|id| Some((id, stem.rsplit_once(id)?))) else {
        return Student::new("", trimmed(stem, no_ids), IdSource::FileName);
    };
    let beside_id = format!("{before} {after}");
    let [before, after] = [before, after].map(|part| trimmed(part, no_ids));
    let name = if after.is_empty() { before } else { after };
    Student { beside_id, ..Student::new(id, name, IdSource::FileName) }
}

/// A name without the dates and the words about the homework at its ends.
fn trimmed<'n>(name: &'n str, no_ids: &BTreeSet<&str>) -> &'n str {
    let name = name.trim_matches(SEPARATORS);
    let is_spare = |word: &&str| no_ids.contains(word) || words::is_impersonal(word);
    if let Some(first) = words::split(name).first().copied().filter(is_spare)
        && let Some(rest) = name.strip_prefix(first)
    {
        return trimmed(rest, no_ids);
    }
    let last = words::split(name).pop().filter(is_spare);
    last.and_then(|last| name.strip_suffix(last)).map_or(name, |rest| trimmed(rest, no_ids))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `id,name` for each file.
    fn named(files: &str) -> String {
        let students = of_class(&files.split('|').collect::<Vec<_>>());
        let all = students.iter().map(|student| format!("{},{}", student.id, student.name));
        all.collect::<Vec<_>>().join("|")
    }

    #[test]
    fn each_platform_names_its_students() {
        for (file, student) in [
            ("Ana de_Ruiz_101_assignsubmission_file", "101,Ana de_Ruiz"),
            ("Ana_101_assignsubmission_file_Bo_102_assignsubmission_a.tl", "101,Ana"),
            ("Default group_assignsubmission_file", ",Default group"),
            ("ruizana_201_9001_hw_33_4444_a.tl", "201,ruizana"),
            ("ruizana_LATE_201_text.html", "201,ruizana"),
            ("ruizana_7_9_a.tl", "7,ruizana"),
            ("2026001_201_9001_a.tl", "201,2026001"),
            ("anon_Xy3Zq_9001_a.tl", "Xy3Zq,anon"),
            ("LATE_anon_Xy3Zq_text.html", "Xy3Zq,anon"),
            ("2026001-张三.zip", "2026001,张三"),
            ("某大学-计科202601班-B20260017-张三(1).zip", "B20260017,张三"),
            ("2026001-张三-20261005.zip", "2026001,张三"),
            ("202601班-20260105-张三.zip", "20260105,张三"),
            ("张三2026001.tl.txt", "2026001,张三"),
            ("hw_3_2026001_ana.tl", "2026001,ana"),
            ("ana_2026001_hw1.tl", "2026001,ana"),
            ("ana_2026_12_01.tl", ",ana_2026_12_01"),
            ("ana_2026_12_10_a.tl", ",ana_2026_12_10_a"),
            ("2026001张三_2026002李四.tl", ",2026001张三_2026002李四"),
            ("张三(2026001).tl", "2026001,张三"),
            ("张三_2026001_第三次作业.tl", "2026001,张三"),
            ("88121 - Ana Ruiz - Oct 5, 2026 214 PM", "88121,Ana Ruiz"),
            ("88121 - Ana Ruiz - Oct 5, 2026 214 PM - price.sql", "88121,Ana Ruiz"),
            ("john.doe", ",john.doe"),
        ] {
            assert_eq!(named(file), student, "{file}");
        }
    }

    #[test]
    fn what_different_students_share_is_no_id() {
        for (files, students) in [
            ("ana_20261005_hw1.tl|bo_20261005_hw1.tl", ",ana|,bo"),
            ("CS10086_ana.tl|CS10086_bo.tl|CS10087_cy.tl", ",ana|,bo|,cy"),
            ("08120101-26001-张三.zip|08120101-26002-李四.zip", "26001,张三|26002,李四"),
            ("cs_101_2026001_ana.tl|cs_101_2026002_bo.tl", "2026001,ana|2026002,bo"),
            ("ana_101_901_a.tl|bo_101_902_a.tl", ",ana_101_901_a|,bo_101_902_a"),
            ("2026001-张三.tl|2026001-张三-截图.png", "2026001,张三|2026001,张三"),
        ] {
            assert_eq!(named(files), students, "{files}");
        }
    }

    #[test]
    fn similar_names_are_pointed_out() {
        let files = [
            "Ana.tl",
            "Team 1.tl",
            "ana (1).tl",
            "Team 2.tl",
            "bo_v1.tl",
            "bo_final.tl",
            "26001-张伟.tl",
            "26002-张伟.tl",
            "Li Wei.tl",
            "Li Na.tl",
        ];
        let students = of_class(&files);
        assert_eq!(lookalikes(&Vec::from_iter(&students)), [[0, 2], [4, 5]]);
    }
}
