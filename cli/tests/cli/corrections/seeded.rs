//! Corrects every row of a form's table, and then changes names, date formats and single answers.

use super::Table;
use crate::{
    answers::{RIGHT, WRONG},
    grade::put,
    support::folder,
};

const NAMES: [&str; 6] = ["Ana Ruiz", "Bo Chen", "Cy Park", "Di Wu", "Ed Moss", "Fay Lin"];

/// Few different answers, so that a checksum alone doesn't say whose work it is. One student has none.
const ANSWERS: [&str; 6] = [WRONG, RIGHT, WRONG, WRONG, RIGHT, ""];

const DATE_FORMATS: [&str; 4] =
    ["2026-10-DAY", "2026-10-DAY 00:00:00", "DAY/10/2026 09:30", "2026年10月DAY日"];

/// A linear congruential generator with Knuth's constants.
struct Random(u64);

impl Random {
    fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005);
        self.0 = self.0.wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(self.0 >> 33).expect("it has 31 bits") % limit
    }
}

/// What says whose a row is.
#[derive(Clone, Copy, PartialEq, Debug)]
enum Identity {
    Roster,
    Id,
    Name,
    /// No heading says that the column has names, so our name for a row includes its date.
    Nothing,
}

#[derive(Clone)]
struct Response {
    student: usize,
    day: usize,
    name: String,
    partner: &'static str,
    answer: String,
}

fn form(responses: &[Response], identity: Identity, date_format: &str) -> String {
    let mut text = String::from(match identity {
        Identity::Roster | Identity::Id => "Date,Student ID,Name,Who did you work with?,Answer\n",
        Identity::Name => "Date,Name,Answer\n",
        Identity::Nothing => "Date,Team,Answer\n",
    });
    for Response { student, day, name, partner, answer } in responses {
        let date = date_format.replace("DAY", &day.to_string());
        let whose = match identity {
            Identity::Roster | Identity::Id => format!("202600{student},{name},{partner}"),
            Identity::Name | Identity::Nothing => name.clone(),
        };
        text += &[&date, ",", &whose, ",\"", answer, "\"\n"].concat();
    }
    text
}

/// The correction of a student's row. No score of ours looks like it.
fn correction(student: usize) -> String {
    format!("0.{student}5")
}

fn correct_every_row(table: &Table) {
    let mut writer = csv::Writer::from_writer(Vec::new());
    for (student, row) in table.records().iter().enumerate() {
        let mut cells: Vec<String> = row.iter().map(String::from).collect();
        cells[5] = correction(student);
        writer.write_record(cells).expect("it's in memory");
    }

    let rows = String::from_utf8(writer.into_inner().expect("it's in memory")).expect("it's text");
    let text = table.text();
    let (header, _) = text.split_once('\n').expect("it has a header");
    put(&table.0, "grades.csv", format!("{header}\n{rows}"));
}

fn check(identity: Identity, seed: u64) {
    let table = Table(folder(&format!("corrected-seeded-{identity:?}")));
    let members =
        NAMES.iter().enumerate().map(|(student, name)| format!("202600{student},{name}\n"));
    let roster = format!("Student ID,Name\n{}", members.collect::<Vec<_>>().concat());
    let roster = ["--roster", &put(&table.0, "class.csv", roster)];
    let flags = if identity == Identity::Roster { &roster[..] } else { &[] };

    let mut random = Random(seed);
    let first_answer = random.below(ANSWERS.len());
    let first_format = random.below(DATE_FORMATS.len());
    let mut responses = Vec::new();
    for (student, name) in NAMES.into_iter().enumerate() {
        let answer = ANSWERS[(first_answer + student) % ANSWERS.len()].to_owned();
        responses.push(Response {
            student,
            day: 13 + student,
            name: name.to_owned(),
            partner: "",
            answer,
        });
    }
    table.grade(
        &put(&table.0, "a.csv", form(&responses, identity, DATE_FORMATS[first_format])),
        flags,
    );
    correct_every_row(&table);

    for response in &mut responses {
        if random.below(2) == 0 {
            response.name += "-Diaz";
        }
    }
    let changed = random.below(NAMES.len());
    let answer = format!("-- second try\n{RIGHT}");
    if matches!(identity, Identity::Roster | Identity::Id) && random.below(2) == 0 {
        let partner = NAMES[(changed + 1) % NAMES.len()];
        responses.push(Response { day: 28, partner, answer, ..responses[changed].clone() });
    } else {
        responses[changed].answer = answer;
    }
    let other_format = DATE_FORMATS[(first_format + 1 + random.below(3)) % DATE_FORMATS.len()];
    let download = form(&responses, identity, other_format);

    let said = table.grade(&put(&table.0, "a.csv", &download), flags);
    let scores = table.score_column();
    assert_eq!(scores.len(), NAMES.len(), "seed {seed}:\n{download}");
    for (student, score) in scores.iter().enumerate() {
        let wanted = (student != changed).then(|| correction(student));
        let kept = Some(score.clone()).filter(|score| score.starts_with("0."));
        assert_eq!(kept, wanted, "{identity:?}, seed {seed}:\n{download}\n{said}");
    }
}

#[test]
fn only_other_work_ends_a_correction() {
    for identity in [Identity::Roster, Identity::Id, Identity::Name, Identity::Nothing] {
        for seed in 0..12 {
            check(identity, seed);
        }
    }
}
