//! The reply of the checker's worker (web/loader/sql/sql-worker.ts), and what a page makes of it.

use super::words::{self, words};
use fencelab::{explore::Answer, wording::Lang};
use fencelab_sql_json::{Diagnostic, Doubt, Example, Point, Report, Topic, Unreadable};
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Reply {
    Checked {
        report: Box<Report>,
        /// The checked answer, with the signs that a server expects.
        runnable: String,
    },
    Unreadable(Unreadable),
    /// The worker couldn't load, or has stopped.
    Failed,
}

/// A sentence at the top of a verdict.
pub struct Remark {
    pub says: String,
    /// The way out of a mistake.
    pub help: String,
    /// The line that it's about, from 0.
    pub line: Option<usize>,
}

impl Reply {
    pub fn report(&self) -> Option<&Report> {
        match self {
            Self::Checked { report, .. } => Some(report),
            Self::Unreadable(_) | Self::Failed => None,
        }
    }

    pub fn is_safe(&self) -> bool {
        self.report().is_some_and(|report| report.answer == Answer::Safe)
    }

    pub fn example(&self) -> Option<&Example> {
        self.report()?.example.as_ref()
    }

    pub fn points(&self) -> &[Point] {
        self.report().map_or(&[], |report| &report.points)
    }

    pub fn sentences(&self, topic: Topic) -> impl Iterator<Item = &str> {
        self.points().iter().filter(move |point| point.topic == topic).map(|point| &*point.says)
    }

    /// The `data-answer` that style sheets go by.
    pub fn look(&self) -> &'static str {
        match self {
            Self::Checked { report, .. } => match report.answer {
                Answer::Safe => "safe",
                Answer::Broken => "broken",
                Answer::Stopped => "stopped",
                Answer::NothingToBreak => "unproved",
            },
            Self::Unreadable(_) => "mistake",
            Self::Failed => "stopped",
        }
    }

    /// Why a worker is rejected, if the example has one that is.
    pub fn rules(&self) -> Option<&str> {
        let has_rejection = self.example()?.events.iter().any(|event| event.kind == "rejected");
        if has_rejection { Some(&self.report()?.rules) } else { None }
    }

    /// Whether SQLite can't decide it, and a server can.
    pub fn needs_server(&self) -> bool {
        match self {
            Self::Checked { report, .. } => {
                report.doubt.as_ref().is_some_and(|doubt| Doubt::server_could_settle(&doubt.code))
            }
            Self::Unreadable(unreadable) => {
                unreadable.diagnostics.iter().any(|mistake| mistake.dialect)
            }
            Self::Failed => false,
        }
    }

    /// The verdict's sentence or, for mistakes, one remark for each.
    pub fn remarks(&self, lang: Lang) -> Vec<Remark> {
        match self {
            Self::Checked { report, .. } => {
                let doubted_line = report.doubt.as_ref().map(|doubt| doubt.line);
                let line = doubted_line.or_else(|| report.limit.as_ref()?.line);
                let line = line.map(|line| line as usize);
                vec![Remark { says: report.verdict.clone(), help: String::new(), line }]
            }
            Self::Unreadable(unreadable) => remarks_on(&unreadable.diagnostics, lang),
            Self::Failed => {
                vec![Remark {
                    says: words(lang).failed.to_owned(),
                    help: String::new(),
                    line: None,
                }]
            }
        }
    }
}

fn remarks_on(mistakes: &[Diagnostic], lang: Lang) -> Vec<Remark> {
    let mut remarks = Vec::new();
    for mistake in mistakes {
        if !mistake.in_exercise {
            let line = mistake.line as usize;
            let says = words::mistake(line + 1, &mistake.message, lang);
            remarks.push(Remark { says, help: mistake.help.clone(), line: Some(line) });
        } else if remarks.is_empty() {
            // The reader can't see the exercise's lines. They fail because the answer has changed the tables.
            let says = words::no_result(&mistake.message, lang);
            remarks.push(Remark { says, help: words(lang).keep_tables.to_owned(), line: None });
        }
    }

    if remarks.len() > 1 {
        let count = words::mistake_count(remarks.len(), lang);
        remarks[0].says.insert_str(0, &count);
    }
    remarks
}

#[cfg(all(test, not(target_arch = "wasm32")))]
pub mod tests {
    use super::*;

    /// The reply to a script, with an example if it's broken.
    pub fn checked(answer: Answer, script: &str, guards: &[u32]) -> Reply {
        let report = Report {
            answer,
            doubt: None,
            example: (answer == Answer::Broken).then(Example::default),
            limit: None,
            needs_long_pause: false,
            rules: String::new(),
            says: String::new(),
            server: None,
            states: 1,
            stops_at: None,
            version: 1,
            verdict: "VERDICT".to_owned(),
            points: Vec::new(),
            guards: guards.to_vec(),
            long_pause_ms: None,
            deadlock: None,
            races: None,
        };
        Reply::Checked { report: Box::new(report), runnable: script.to_owned() }
    }

    #[test]
    fn mistakes_are_counted_without_the_later_ones_of_the_exercise() {
        let mistake = |line, in_exercise| Diagnostic {
            line,
            in_exercise,
            message: "no".to_owned(),
            ..Diagnostic::default()
        };
        let remarks =
            remarks_on(&[mistake(0, false), mistake(7, true), mistake(2, false)], Lang::En);
        let said: Vec<_> = remarks.iter().map(|remark| (&*remark.says, remark.line)).collect();
        assert_eq!(said, [("There are 2 mistakes. Line 1: no", Some(0)), ("Line 3: no", Some(2))]);
        assert_eq!(remarks_on(&[mistake(7, true)], Lang::En)[0].line, None);
    }
}
