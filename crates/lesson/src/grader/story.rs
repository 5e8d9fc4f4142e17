//! A timeline as a story: who does what. Says how an answer departs from the story of its exercise.

use super::{
    objection::Objection,
    step::{Step, What, steps},
};
use crate::timeline::lines::{Bare, lines};
use fencelab::{
    Run, say,
    time::Ms,
    timeline::{
        Parsed,
        ast::{Property, Statement, StoreFault},
        parse,
    },
    wording::{self, Lang},
};

/// A timeline, ready to be compared with another.
pub struct Story {
    pub parsed: Parsed,
    pub run: Run,
    pub lines: Vec<Bare>,
    pub steps: Vec<Step>,
}

/// Who does what, whatever the details: `A write`, `lock L`.
type Topic<'s> = [&'s str; 2];

impl Story {
    /// Of its writes and reads, only those count that reach one of these stores.
    pub fn new(parsed: Parsed, stores: &[String]) -> Self {
        Self {
            run: fencelab::run(&parsed.timeline),
            lines: lines(parsed.text()),
            steps: steps(&parsed, stores),
            parsed,
        }
    }

    /// The story of a text, in which all stores count.
    pub fn of_text(text: &str) -> Self {
        let parsed = parse(text);
        let stores = parsed.timeline.cast.stores.clone();
        Self::new(parsed, &stores)
    }

    /// When a step starts. Of two at the same time, the upper line is first.
    pub fn start_of(&self, step: &Step) -> (Ms, usize) {
        (self.run.starts.get(step.line).copied().unwrap_or(self.run.end), step.line)
    }

    /// Checks that it lacks nothing of the start, except what the solution lacks, too. Without the fault, the client or
    /// the write, it would be another story.
    pub fn check_removes_only(&self, start: &Self, solution: &Self) -> Result<(), Objection> {
        let all = [self, start, solution].map(Self::all_topics);
        let is_lacking = |topic: &Topic| {
            let [own, start, solution] = all.each_ref().map(|topics| count(topics, *topic));
            own < start.min(solution)
        };
        let is_removed = |line: &&Bare| start.topics(line).iter().any(is_lacking);
        match start.lines.iter().find(is_removed) {
            Some(line) => Err(Objection::NotKept(line.text.clone())),
            None => Ok(()),
        }
    }

    /// Whether it differs from another story in no more than times and lengths.
    pub fn is_retimed(&self, other: &Self) -> bool {
        let [own, old] = [self, other].map(|story| {
            let lines = story.lines.iter().filter(|line| !story.topics(line).is_empty());
            lines.map(Bare::untimed).collect::<Vec<_>>()
        });
        own.len() == old.len() && own.iter().all(|line| old.contains(line))
    }

    /// Its text without the writes and jobs that none of the given stories has.
    pub fn without_added_work(&self, given: [&Self; 2]) -> String {
        let own = self.all_topics();
        let given = given.map(|story| (story, story.all_topics()));
        let mut rest = String::new();
        for line in &self.lines {
            let is_added = |step: &Step| {
                let lacks = |(story, topics): &(&Self, Vec<Topic>)| {
                    count(&own, step.topic()) > count(topics, step.topic())
                        && story.lines.iter().all(|other| other.meaning != line.meaning)
                };
                matches!(step.what, What::Write(_) | What::Job(..)) && given.iter().all(lacks)
            };
            let kept = match self.steps_of(line).position(is_added) {
                None => &line.meaning,
                Some(0) => "",
                // Only the write behind its arrow is added.
                Some(_) => line.meaning.split_once(" -> ").map_or("", |(before, _)| before),
            };
            rest.extend([kept, "\n"]);
        }
        rest
    }

    /// Checks that a repair has no fault that the given stories lack. A crash can keep a harmful step from running.
    pub fn check_adds_no_fault(&self, given: [&Self; 2], lang: Lang) -> Result<(), Objection> {
        self.check_adds_none(given, |_, step| matches!(step.what, What::Trouble(_)), lang)
    }

    /// Checks that it forges no token and damages no store, unless a given story does. Either breaks any design.
    pub fn check_adds_no_sabotage(&self, given: [&Self; 2], lang: Lang) -> Result<(), Objection> {
        let is_sabotage =
            |story: &Self, step: &Step| match story.parsed.timeline.lines[step.line].statement {
                Statement::StoreFault(_, fault) => !matches!(fault, StoreFault::Slow { .. }),
                _ => step.has_chosen_token(),
            };
        self.check_adds_none(given, is_sabotage, lang)
    }

    /// Checks that it has no more steps of one kind, by any topic, than a given story.
    fn check_adds_none(
        &self,
        given: [&Self; 2],
        is_of_kind: fn(&Self, &Step) -> bool,
        lang: Lang,
    ) -> Result<(), Objection> {
        let times = |story: &Self, topic: Topic| {
            story
                .steps
                .iter()
                .filter(|step| step.topic() == topic && is_of_kind(story, step))
                .count()
        };
        let is_added = |step: &&Step| {
            let has_fewer = |story: &&Self| times(story, step.topic()) < times(self, step.topic());
            is_of_kind(self, step) && given.iter().all(has_fewer)
        };
        match self.steps.iter().rfind(is_added) {
            Some(step) => Err(Objection::OtherStory(step.is_new(lang))),
            None => Ok(()),
        }
    }

    /// Checks that a repair's run has no harm that those of the given stories lack.
    pub fn check_adds_no_harm(&self, given: [&Self; 2], lang: Lang) -> Result<(), Objection> {
        let has = |story: &Self, harm| {
            story.run.verdicts.iter().any(|verdict| verdict.property == harm && !verdict.holds())
        };
        let is_added = |harm: &Property| {
            !is_cause(*harm) && has(self, *harm) && !given.iter().any(|story| has(story, *harm))
        };
        let Some(harm) = self.run.verdicts.iter().map(|verdict| verdict.property).find(is_added)
        else {
            return Ok(());
        };
        let harm = wording::property(harm, lang);
        Err(Objection::OtherStory(say!(lang,
            zh: "它带来了原来没有的问题：{harm}。",
            en: "It brings a new harm: {harm}.")))
    }

    /// The steps that one of its lines makes.
    pub fn steps_of(&self, line: &Bare) -> impl Iterator<Item = &Step> {
        let number = |step: &Step| self.parsed.timeline.lines[step.line].number;
        let first = self.steps.partition_point(|step| number(step) < line.number);
        let end = self.steps.partition_point(|step| number(step) <= line.number);
        self.steps[first..end].iter()
    }

    /// The topics of a line's steps, or else its first two words. `expect` and `allow` lines are no part of the story.
    fn topics<'s>(&'s self, line: &'s Bare) -> Vec<Topic<'s>> {
        let mut topics: Vec<Topic> = self.steps_of(line).map(Step::topic).collect();
        let mut words = line.statement().split(' ');
        let first = words.next().unwrap_or_default();
        if topics.is_empty() && !matches!(first, "expect" | "allow") {
            topics.push([first, words.next().unwrap_or_default()]);
        }
        topics
    }

    fn all_topics(&self) -> Vec<Topic<'_>> {
        self.lines.iter().flat_map(|line| self.topics(line)).collect()
    }
}

/// Whether a property's violation can lead to harm, but isn't harm itself.
pub fn is_cause(property: Property) -> bool {
    use Property::{GrantOrderBroken, NonHolderWriteAccepted, TokensRegressed, TwoBelieveTheyHold};
    matches!(
        property,
        GrantOrderBroken | NonHolderWriteAccepted | TokensRegressed | TwoBelieveTheyHold
    )
}

fn count(topics: &[Topic], topic: Topic) -> usize {
    topics.iter().filter(|other| **other == topic).count()
}

/// Checks that an answer still has these lines, unchanged.
pub fn check_lines_stay<'l>(
    mut kept: impl Iterator<Item = &'l Bare>,
    own: &[Bare],
) -> Result<(), Objection> {
    match kept.find(|line| own.iter().all(|other| other.meaning != line.meaning)) {
        Some(line) => Err(Objection::NotKept(line.text.clone())),
        None => Ok(()),
    }
}
