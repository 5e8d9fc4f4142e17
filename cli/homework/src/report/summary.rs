//! What the instructor is told about the class as a whole.

use super::grade_table::GradeRow;
use crate::{
    assign::{
        Class, file_names,
        roster::{OtherName, Roster, SetAside},
        student::{IdSource, Student},
    },
    extract::Answers,
    judge::{
        choice::{AttemptScore, Choice},
        grade::GradeKind,
    },
    listing::first_few,
};
use fencelab::{printable::visible, say, wording::Lang};

/// Counts the grades, and names the rows that have no score.
pub fn counts(students: &[&Student], kinds: &[GradeKind], rows: &[GradeRow], lang: Lang) -> String {
    let mut present = Vec::new();
    let mut absent = Vec::new();
    let mut unscored = Vec::new();
    for ((student, kind), row) in students.iter().zip(kinds).zip(rows) {
        if student.source == IdSource::Absent {
            absent.push(row.who.clone());
            continue;
        }
        present.push(*kind);
        if row.score.is_empty() {
            unscored.push(if student.source == IdSource::Roster {
                student.title()
            } else {
                row.who.clone()
            });
        }
    }
    let [passed, failed, unread, stopped] =
        GradeKind::ALL.map(|wanted| present.iter().filter(|kind| **kind == wanted).count());
    let mut said = say!(lang,
        zh: "{passed}份通过，{failed}份未通过，{stopped}份提前停止，{unread}份读不了\n",
        en: "{passed} passed, {failed} failed, {stopped} stopped, {unread} unreadable\n");
    if !unscored.is_empty() {
        let count = unscored.len();
        let names = first_few(&unscored, lang);
        said += &say!(lang,
            zh: "{count}份没法判断，没有给分，请人工查看：{names}。\n",
            en: "{count} couldn't be judged and got no score. Look at them yourself: {names}.\n");
    }
    if !absent.is_empty() {
        let count = absent.len();
        let names = first_few(&absent, lang);
        said += &say!(lang,
            zh: "名单里有{count}名学生没有找到作业：{names}。\n",
            en: "No work was found for {count} of the roster's students: {names}.\n");
    }
    said
}

/// Names the zeros that may be for the exercise's own statements, where nothing sets those apart from the answer.
pub fn quoted_exercise(answers: &Answers, rows: &[GradeRow], lang: Lang) -> String {
    let starter = answers.extractor.starter;
    let mut whose = Vec::new();
    for (own, row) in answers.candidates.iter().zip(rows).filter(|(_, row)| row.score == "0") {
        let mut snippets = own.iter().filter_map(|candidate| candidate.reading.snippet());
        if snippets.any(|snippet| {
            starter.is_quoted_in(&snippet.code) || starter.is_left_below(&snippet.code)
        }) {
            whose.push(&*row.who);
        }
    }
    if whose.is_empty() {
        return String::new();
    }
    let names = whose.join(&say!(lang, zh: "、", en: ", "));
    say!(lang,
        zh: "这些0分的答案以题目的原脚本开头或结尾，请看看学生是不是只想引用原题：{names}。\n",
        en: "These got 0, and begin or end with the exercise's own script. Check whether they only meant to quote it: {names}.\n")
}

/// Names the rows that may be several students', and those that may be one student's.
pub fn unclear_owners(students: &[&Student], rows: &[GradeRow], lang: Lang) -> String {
    let mut said = String::new();
    let shared =
        students.iter().zip(rows).filter(|(student, _)| student.source == IdSource::SeveralIds);
    let shared: Vec<String> = shared.map(|(_, row)| row.who.clone()).collect();
    if !shared.is_empty() {
        let names = first_few(&shared, lang);
        said += &say!(lang,
            zh: "名字里有几个号码，看不出是谁的作业，所以没有填id：{names}。\n",
            en: "These have several numbers that could be a student's, so they got no id: {names}.\n");
    }
    for group in file_names::lookalikes(students) {
        let whose: Vec<String> = group.iter().map(|place| rows[*place].who.clone()).collect();
        let names = first_few(&whose, lang);
        said += &say!(lang,
            zh: "看不出是不是同一名学生，所以各占一行：{names}。\n",
            en: "These may be one student's, but got a row each: {names}.\n");
    }
    if !said.is_empty() {
        said += &say!(lang,
            zh: "用--roster给出名单，每名学生就正好占一行。\n",
            en: "To get exactly one row for each student, name your class list with --roster.\n");
    }
    said
}

/// Names each file that can't be read and may have anybody's work, with the reason.
pub fn unread_files(class: &Class, lang: Lang) -> String {
    let mut said = String::new();
    for (place, why) in &class.set_aside.unread {
        let place = on_one_line(place);
        said += &if class.roster.is_some() {
            say!(lang,
                zh: "{place}没能读取，文件名也对不上名单里的学生。{why}\n",
                en: "{place} wasn't read, and its name matches nobody in the roster. {why}\n")
        } else {
            say!(lang, zh: "{place}没能读取。{why}\n", en: "{place} wasn't read. {why}\n")
        };
    }
    said
}

pub fn rounded_ids(class: &Class, lang: Lang) -> String {
    if !class.roster.as_ref().is_some_and(Roster::has_rounded_ids) {
        return String::new();
    }
    say!(lang,
        zh: "名单里有学号被表格软件舍入了（如2.02601E+17），没法用来对应作业。请重新导出名单，把学号存成文本。\n",
        en: "A spreadsheet has rounded ids in the roster, as in 2.02601E+17, so they match no work. \
             Export the roster again, with its ids stored as text.\n")
}

/// Lists every file and row whose id may be mistyped.
pub fn other_names(all: &[OtherName], lang: Lang) -> String {
    let mut lines = String::new();
    for OtherName { place, student, is_left_out } in all {
        let place = on_one_line(place);
        lines += &if *is_left_out {
            say!(lang,
                zh: "  {place}：没有评，因为{student}另有作业\n",
                en: "  {place}: not graded, because {student} has other work\n")
        } else {
            say!(lang, zh: "  {place}：算作{student}的作业\n", en: "  {place}: taken as the work of {student}\n")
        };
    }
    if lines.is_empty() {
        return lines;
    }
    say!(lang,
        zh: "这些作业的学号在名单里，姓名却对不上。请核对，改正写错的学号或姓名：\n{lines}",
        en: "These have a student's id, but not that student's name. Check them, and correct whichever is wrong:\n{lines}")
}

/// Lists every file and row without an owner, since each may be the work of a student who seems absent.
pub fn set_aside(work: &SetAside, lang: Lang) -> String {
    let mut of_nobody = String::new();
    for place in &work.of_nobody {
        of_nobody += &format!("  {}\n", on_one_line(place));
    }
    let mut of_several = String::new();
    for (place, students) in &work.of_several {
        let place = on_one_line(place);
        let names = first_few(students, lang);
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
            zh: "这些作业能对上不止一名学生，没有评分。请在文件名或那一行里只写一个人的学号和姓名，名单里也要有学号；合作的作业，给每人复制一份：\n{of_several}",
            en: "These weren't graded, because they match more than one student. \
                 Have each file's name or row give one student's id and name, as the roster has them. For a pair, make a copy for each student:\n{of_several}");
    }
    if !work.repeaters.is_empty() {
        let names = first_few(&work.repeaters, lang);
        said += &say!(lang,
            zh: "这些学生交了不止一次，只评最后一次：{names}。\n",
            en: "These students handed in more than once, and only their latest attempt counts: {names}.\n");
    }
    said
}

/// Lists every student whose attempts get different scores. One of those may be a classmate's, with a mistyped id.
pub fn different_scores(class: &Class, choices: &[Choice], lang: Lang) -> String {
    let mut lines = String::new();
    for (submission, choice) in class.submissions.iter().zip(choices) {
        let attempts = [&choice.scores(submission)[..], &choice.replaced].concat();
        if attempts.iter().all(|attempt| attempt.score == attempts[0].score) {
            continue;
        }

        let mut scores: Vec<String> =
            attempts.iter().map(|attempt| about_attempt(attempt, lang)).collect();
        if choice.unordered.is_empty() {
            scores[0] += &say!(lang, zh: "，以这次为准", en: ", which counts");
        }
        let scores = scores.join(&say!(lang, zh: "；", en: "; "));
        let student = on_one_line(&submission.student.title());
        lines += &say!(lang, zh: "  {student}：{scores}\n", en: "  {student}: {scores}\n");
    }
    if lines.is_empty() {
        return lines;
    }
    say!(lang,
        zh: "这些学生的几次提交得分不同，请核对该算哪一次：\n{lines}",
        en: "These students' attempts get different scores. Check which one should count:\n{lines}")
}

fn about_attempt(AttemptScore { place, score }: &AttemptScore, lang: Lang) -> String {
    let place = on_one_line(place);
    if score.is_empty() {
        return say!(lang, zh: "{place}没有给分", en: "no score for {place}");
    }
    say!(lang, zh: "{place}得{score}分", en: "{score} for {place}")
}

fn on_one_line(place: &str) -> String {
    visible(place).replace('\n', " ")
}
