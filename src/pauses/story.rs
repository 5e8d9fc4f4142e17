//! A run as a timeline that the simulator has run, so that its verdicts judge the run and its pictures show it.

use super::{
    plan::Plan,
    script::{LineKind, Script, Style},
    step::Step,
};
use crate::{
    explore::{Problem, PropertySet},
    ids::ValueId,
    lang::{Lang, pick, say},
    run::{Run, run},
    sim::EventKind,
    store::Policy,
    time::Ms,
    timeline::{Parsed, Severity, ast::Harm, parse, spell_time},
    verdict::{Headline, Outcome, Verdict},
    wording,
};
use std::mem::{Discriminant, discriminant};

/// The least time between two steps of a failure's timeline. The longest one that changes nothing else is taken.
const GAPS_MS: [u32; 14] =
    [600_000, 60_000, 10_000, 5_000, 2_000, 1_000, 500, 200, 100, 50, 20, 10, 5, 1];
/// A gap is at most this part of the run, so that the pause stays the longest thing in its picture.
const RUN_TO_GAP_MIN: u32 = 10;
/// A run in which no time passes is spread out as if it took this long.
const RUN_MIN: Ms = Ms(10_000);

pub(super) struct Story {
    script: Script,
    /// The least time between two steps. With zero, the times are the run's own.
    gap: Ms,
    parsed: Parsed,
    run: Run,
}

impl Story {
    pub(super) fn new(
        plan: &Plan,
        steps: &[Step],
        infers_reads: bool,
        describe: &dyn Fn(ValueId) -> String,
    ) -> Self {
        let style = Style { policy: plan.store.policy(), infers_reads, describe };
        let story = Self::of_script(Script::new(plan, steps, style));
        if story.has_same_answers() || !matches!(style.policy, Policy::Version | Policy::Content) {
            return story;
        }
        // In a timeline, a write that depends on a read also compares with it. A worker may compare with another read,
        // or forget to. A store without any check, and without the rejected writes, goes through the same states.
        Self::of_script(Script::new(plan, steps, Style { policy: Policy::Any, ..style }))
    }

    fn of_script(script: Script) -> Self {
        let parsed = parse(&text(&script, Ms::ZERO));
        Self { script, gap: Ms::ZERO, run: run(&parsed.timeline), parsed }
    }

    /// Whether the simulator gives each answer that the workers got.
    pub(super) fn has_same_answers(&self) -> bool {
        self.parsed.is_readable() && self.run.all_passed()
    }

    /// Why the timeline can't be run, as when it has too many rows.
    pub(super) fn error(&self, lang: Lang) -> Option<String> {
        self.parsed
            .diagnostics
            .iter()
            .find(|found| found.severity == Severity::Error)
            .map(|error| error.message(lang))
    }

    /// The worst harm of the run that isn't allowed.
    pub(super) fn harm(&self) -> Option<Harm> {
        let wrong = self.violated() & PropertySet::wrong_in_run(&self.parsed.timeline);
        Harm::ALL.into_iter().find(|harm| wrong.intersects(PropertySet::of_harm(*harm)))
    }

    fn violated(&self) -> PropertySet {
        PropertySet::violated_by_run(&self.parsed, &self.run)
    }

    /// The same story, with its steps far enough apart for a picture to show their order.
    pub(super) fn spread_out(self) -> Self {
        let length = self.script.lines.last().map_or(Ms::ZERO, |line| line.at);
        let length = if length == Ms::ZERO { RUN_MIN } else { length };
        let own_outline = outline(&self.run);
        for gap in GAPS_MS.into_iter().filter(|gap| *gap <= length.0 / RUN_TO_GAP_MIN).map(Ms) {
            let parsed = parse(&text(&self.script, gap));
            let run = run(&parsed.timeline);
            if parsed.is_readable() && run.all_passed() && outline(&run) == own_outline {
                return Self { gap, parsed, run, ..self };
            }
        }
        self
    }

    /// How long the pause lasts in the timeline.
    pub(super) fn pause(&self) -> Ms {
        pause_length(&self.script, &times(&self.script, self.gap))
    }

    /// The sentence about this harm.
    pub(super) fn headline(&self, harm: Harm, lang: Lang) -> String {
        let timeline = &self.parsed.timeline;
        let is_about_harm =
            |verdict: &&Verdict| Problem::from(harm) == Problem::Property(verdict.property);
        match self.run.verdicts.iter().find(is_about_harm) {
            // A run's headline names the worst harm, even if that is allowed.
            Some(verdict) if !timeline.allowed.is_empty() => {
                wording::verdict(verdict, &self.run, &timeline.cast, lang)
            }
            _ => wording::headline(&Headline::of(&self.parsed, &self.run), &timeline.cast, lang),
        }
    }

    /// The timeline for a reader, with its answers in one column, and a comment on each line that is to blame.
    pub(super) fn to_text(&self, lang: Lang) -> String {
        let mut lines: Vec<String> = aligned(self.parsed.text());
        for (line, remark) in self.blamed_lines(lang) {
            lines[line as usize] += &format!("  # {remark}");
        }
        if times(&self.script, self.gap) != times(&self.script, Ms::ZERO) {
            let gap = self.gap;
            let remark = say!(lang,
                zh: "# 为了看清先后，每两步至少隔开了{gap}。",
                en: "# Steps are spread out to at least {gap} apart, to show their order.");
            lines.insert(self.script.header.len() + 1, remark);
        }
        lines.join("\n") + "\n"
    }

    fn blamed_lines(&self, lang: Lang) -> Vec<(u32, &'static str)> {
        if self.harm().is_none() || !self.parsed.timeline.allowed.is_empty() {
            return Vec::new();
        }
        let Headline { outcome, events, .. } = Headline::of(&self.parsed, &self.run);
        let remarks: &[&str] = match outcome {
            Outcome::Overwritten { .. } => &[
                pick!(lang, zh: "覆盖了它", en: "overwrites it"),
                pick!(lang, zh: "这次写入丢了", en: "this write is lost"),
            ],
            _ => &[pick!(lang, zh: "在这里出错", en: "this goes wrong")],
        };
        let last_first = events.iter().rev().filter_map(|id| self.run.event(*id)?.line);
        last_first.zip(remarks.iter().copied()).collect()
    }
}

/// What spreading must keep: the kind of each answer, and how often each property is violated. A lease that ran out
/// between two spread steps would change one of them.
fn outline(run: &Run) -> (Vec<Discriminant<EventKind>>, Vec<usize>) {
    let answers = run.events.iter().filter(|event| event.line.is_some());
    // Whether two workers believe that they hold the lock at one moment doesn't matter to any failure.
    let about_harm = run.verdicts.iter().filter(|verdict| verdict.property.is_harm());
    (
        answers.map(|event| discriminant(&event.kind)).collect(),
        about_harm.map(|verdict| verdict.violations.len()).collect(),
    )
}

/// The time of each line. No two lines get closer than they were, so a lease that had expired still has.
fn times(script: &Script, gap: Ms) -> Vec<Ms> {
    let mut times: Vec<Ms> = script.lines.iter().map(|line| line.at).collect();
    for (index, pair) in script.lines.windows(2).enumerate() {
        // A woken worker's request arrives at once.
        let least = if matches!(pair[0].kind, LineKind::Wake) { Ms::ZERO } else { gap };
        times[index + 1] = times[index].plus(pair[1].at.minus(pair[0].at).max(least));
    }
    times
}

fn pause_length(script: &Script, times: &[Ms]) -> Ms {
    let time_of = |is_meant: fn(&LineKind) -> bool| {
        let index = script.lines.iter().position(|line| is_meant(&line.kind));
        index.map_or(times.last().copied().unwrap_or_default(), |index| times[index])
    };
    time_of(|kind| matches!(kind, LineKind::Wake))
        .minus(time_of(|kind| matches!(kind, LineKind::Pause)))
}

const ARROW: &str = "\t-> ";

fn text(script: &Script, gap: Ms) -> String {
    let times = times(script, gap);
    let mut text = script.header.join("\n") + "\n\n";
    for (line, at) in script.lines.iter().zip(&times) {
        let worker = &line.worker;
        let at = spell_time(*at);
        let (start, expected) = match &line.kind {
            LineKind::Statement(statement, expected) => {
                (format!("{at}\t{worker} {statement}"), expected.as_str())
            }
            LineKind::Comment(statement, expected) => {
                (format!("#\t{worker} {statement}"), expected.as_str())
            }
            LineKind::Pause => {
                (format!("{at}\t{worker} pause {}", spell_time(pause_length(script, &times))), "")
            }
            LineKind::Wake => continue,
        };
        text += &start;
        if !expected.is_empty() {
            text += ARROW;
            text += expected;
        }
        text.push('\n');
    }
    text
}

/// Replaces the tabs between a line's time, statement and answer with spaces, so that each is a column.
fn aligned(text: &str) -> Vec<String> {
    let rows: Vec<Vec<&str>> = text.lines().map(|line| line.split('\t').collect()).collect();
    let width = |column: usize| {
        let inner = rows.iter().filter(|cells| cells.len() > column + 1);
        inner.map(|cells| cells[column].chars().count()).max().unwrap_or(0)
    };
    let (time_width, statement_width) = (width(0), width(1));

    let align = |cells: &Vec<&str>| match cells[..] {
        [time, statement] => format!("{time:time_width$}  {statement}"),
        [time, statement, answer] => {
            format!("{time:time_width$}  {statement:statement_width$}  {answer}")
        }
        _ => cells.concat(),
    };
    rows.iter().map(align).collect()
}
