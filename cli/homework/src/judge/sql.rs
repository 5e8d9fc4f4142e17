//! An exercise that is an SQL script: students hand in the statements that replace its own.

use super::grade::Grade;
use crate::extract::{
    snippet::{Certainty, Snippet},
    sql::repeats_a_write,
    sql_extras,
    starter_code::StarterCode,
};
use fencelab::{explore::Answer, say, wording::Lang};
use fencelab_sql::{DoubtKind, Exercise, Mistake, Report, Script, Settings, Sqlite, wording};

/// A script that students change until it's safe.
pub struct SqlAssignment {
    pub(super) text: String,
    pub(super) exercise: Box<Exercise>,
    settings: Settings,
}

impl SqlAssignment {
    /// Takes the instructor's text and what was read of it, or says why it's no exercise.
    pub fn new(
        text: String,
        mut exercise: Box<Exercise>,
        settings: Settings,
        lang: Lang,
    ) -> Result<Self, String> {
        let own = exercise
            .excuse_misspelt_comments()
            .and_then(|_| check(&exercise, None, settings))
            .map_err(|mistake| mistake.on_one_line(lang))?;
        if own.limit.is_some()
            || own.doubt.as_ref().is_some_and(|doubt| doubt.kind == DoubtKind::NobodySucceeds)
        {
            return Err(wording::answer(&own, lang));
        }
        Ok(Self { text, exercise, settings })
    }

    /// A copy of the exercise's tables does no harm. A script that may fail only for having two tries gets no score.
    pub(super) fn grade(&self, text: &str, lang: Lang) -> Grade {
        let mut grade = self.grade_script(text, lang);
        if matches!(grade, Grade::Pass(_)) {
            return grade;
        }

        let starter = StarterCode::Sql(&self.text, &self.exercise);
        let mut answer = Snippet::whole(text);
        if let Some(script) = sql_extras::without_setup(text, starter, &self.exercise) {
            grade = self.grade_script(&script.code, lang);
            answer = script;
        }
        if matches!(grade, Grade::Fail(_)) {
            let tries = sql_extras::tries(&answer.code, starter, &self.exercise);
            let repeats_a_write = repeats_a_write(&answer.code, starter);
            let may_be_right = |code: &String| match self.grade_script(code, lang) {
                Grade::Pass(_) => true,
                Grade::Fail(_) => false,
                // Half of a single script lacks its grant or a value, so it can't be run either.
                Grade::Stopped(_) | Grade::Unread(_) => repeats_a_write,
            };
            if tries.iter().any(may_be_right) {
                answer.doubt(Certainty::Ambiguous);
            }
        }
        grade.with_certainty(answer.certainty, lang)
    }

    /// What SQLite can't run may be right on another server, so it doesn't fail.
    fn grade_script(&self, text: &str, lang: Lang) -> Grade {
        match check(&self.exercise, Some(&Script::read(text)), self.settings) {
            Ok(report) => {
                let why = wording::answer(&report, lang) + &further_requests(&report, lang);
                match report.answer {
                    Answer::Safe => Grade::Pass(why),
                    Answer::Broken => Grade::Fail(why),
                    Answer::Stopped | Answer::NothingToBreak => Grade::Stopped(why),
                }
            }
            Err(mistake) if mistake.is_in_exercise => {
                let line = mistake.line;
                let what = mistake.message(lang);
                Grade::Fail(say!(lang,
                    zh: "改了表之后，题目第{line}行的结果查不出来了：{what}",
                    en: "After its changes to the tables, the exercise's result on line {line} can't be read: {what}"))
            }
            Err(mistake) => {
                let why = mistake.on_one_line(lang);
                Grade::Stopped(
                    say!(lang, zh: "没能检查。{why}", en: "Not checked, because of {why}"),
                )
            }
        }
    }
}

/// A table of grades has no replay, so its sentence names requests that students haven't seen.
fn further_requests(report: &Report, lang: Lang) -> String {
    let Some(example) = report.example.as_ref().filter(|example| example.further_data.is_some())
    else {
        return String::new();
    };
    let workers = example.workers.iter();
    let requests = workers.map(|worker| format!("{} ({})", worker.name, wording::request(worker)));
    let requests = requests.collect::<Vec<_>>().join(", ");
    say!(lang, zh: "这组请求是{requests}。", en: " The requests were {requests}.")
}

fn check(
    exercise: &Exercise,
    answer: Option<&Script>,
    settings: Settings,
) -> Result<Report, Mistake> {
    fencelab_sql::check(&mut Sqlite::new()?, exercise, answer, settings)
}
