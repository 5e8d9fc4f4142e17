//! Who works in a tapped story: adds workers, names them as the author would, and removes them.

use super::{Taps, start_over::without_lines};
use crate::{
    edit::insert::below_scene,
    ids::Cast,
    timeline::{
        ast::{ClientSpec, Statement, Timeline},
        grammar::Parsed,
        words::{Edit, PieceKind, spell_name, spells, unquoted},
    },
};
use std::{borrow::Cow, collections::BTreeSet};

/// A story needs two workers to go wrong.
pub(super) const WORKERS_MIN: usize = 2;

/// What Chinese counts with, in place of letters.
const STEMS: &str = "甲乙丙丁戊己庚辛壬癸";

pub(super) fn declare(name: &str) -> String {
    format!("client {}", spell_name(name))
}

/// The timeline with two workers at least, if the earlier story has names for them, or letters will do.
pub(super) fn with_enough<'t>(
    timeline: &'t Timeline,
    earlier: Option<&Timeline>,
) -> Cow<'t, Timeline> {
    let mut timeline = Cow::Borrowed(timeline);
    let earlier_names = earlier.map_or(&[][..], |earlier| &earlier.cast.clients);
    while timeline.cast.clients.len() < WORKERS_MIN {
        let own = &timeline.cast.clients;
        let is_same_cast = own.iter().all(|name| earlier_names.contains(name));
        let known = earlier_names.iter().find(|name| is_same_cast && !own.contains(name));
        // A letter wouldn't fit beside an author's own names.
        let has_only_letters = own.iter().all(|name| name.len() == 1);
        let letter = || new_name(&timeline.cast).filter(|_| has_only_letters);
        let Some(name) = known.cloned().or_else(letter) else { break };
        timeline.to_mut().cast.clients.push(name);
        timeline.to_mut().clients.push(ClientSpec::default());
    }
    timeline
}

/// A name that counts on from the last worker's: `pod 3` after `pod 2`, `Worker C` after `Worker B`, and `丙` after `乙`.
fn new_name(cast: &Cast) -> Option<String> {
    let is_free = |name: &String| {
        !cast.clients.contains(name) && !cast.locks.contains(name) && !cast.stores.contains(name)
    };
    let last = cast.clients.last().map_or("", String::as_str);

    let before_number = last.trim_end_matches(|sign: char| sign.is_ascii_digit());
    if before_number != last {
        let digits = last.len() - before_number.len();
        return (1..).map(|number: u32| format!("{before_number}{number:0digits$}")).find(is_free);
    }
    if let Some(start) = last.strip_suffix(|sign| STEMS.contains(sign)) {
        return STEMS.chars().map(|stem| format!("{start}{stem}")).find(is_free);
    }
    let start = last.strip_suffix(|sign: char| sign.is_ascii_uppercase());
    let start = start.filter(|start| !start.ends_with(|sign: char| sign.is_ascii_uppercase()));
    ('A'..='Z').map(|letter| format!("{}{letter}", start.unwrap_or_default())).find(is_free)
}

impl Taps<'_> {
    /// Declares the other workers too, since lanes and colours go by the order of the declarations.
    pub(super) fn add_worker(&self) -> Option<Edit> {
        let mut names = self.workers().to_vec();
        let declared = declared_workers(self.parsed);
        names.retain(|name| !declared.contains(name));
        names.push(new_name(&self.timeline.cast)?);
        Some(below_scene(self.parsed, &Vec::from_iter(names.iter().map(|name| declare(name)))))
    }

    /// The text without this worker's steps, its declaration, and the `expect` lines that name it.
    pub(super) fn without_worker(&self, name: &str) -> Option<String> {
        let parsed = self.parsed;
        let worker = self.worker(name)?;
        let own_events = self.run.events.iter().filter(|event| event.kind.client() == Some(worker));
        let lines_of_events: BTreeSet<u32> = own_events.filter_map(|event| event.line).collect();

        let mut deleted = BTreeSet::new();
        for line in &parsed.timeline.lines {
            let waits_for_its_lease = line.statement == Statement::LeaseExpires(None)
                && lines_of_events.contains(&line.number);
            if line.statement.subject() == Some(worker) || waits_for_its_lease {
                deleted.insert(line.number);
            }
        }
        let expects = parsed.timeline.expects.iter().map(|expect| expect.number);
        let is_named = |line: &u32| words_of(parsed, *line).get(1).is_some_and(|word| word == name);
        deleted
            .extend(expects.filter(|line| words_of(parsed, *line).iter().any(|word| word == name)));
        deleted.extend(client_lines(parsed).filter(is_named));
        Some(without_lines(parsed, &deleted))
    }
}

/// The words of a line, without quotes.
fn words_of(parsed: &Parsed, line: u32) -> Vec<String> {
    let whole = parsed.whole_line(line);
    let first = parsed.pieces.partition_point(|piece| piece.span.start < whole.start);
    let pieces = parsed.pieces[first..].iter().take_while(|piece| piece.span.start < whole.end);
    let words = pieces.filter(|piece| matches!(piece.kind, PieceKind::Word | PieceKind::Quoted));
    words.map(|piece| unquoted(piece.span.of(parsed.text())).to_owned()).collect()
}

fn client_lines(parsed: &Parsed) -> impl Iterator<Item = u32> {
    let declares =
        |line: &u32| words_of(parsed, *line).first().is_some_and(|word| spells(word, "client"));
    (0..=parsed.line_of(u32::MAX)).filter(declares)
}

fn declared_workers(parsed: &Parsed) -> Vec<String> {
    client_lines(parsed).filter_map(|line| words_of(parsed, line).into_iter().nth(1)).collect()
}
