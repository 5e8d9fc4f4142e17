//! Parses a `worker` line and the nested blocks below it.

use super::{
    code::Condition,
    detect::is_colon,
    findings::Findings,
    outline::{Line, OUTER, Section},
    statement::{CONDITIONS, STATEMENTS, Simple, condition, simple},
};
use crate::{
    ids::ClientId,
    timeline::{
        PieceKind, Problem,
        grammar::{
            ACTIONS, Cursor, Diagnostic, Habit, Mistake, NameKind, ParseError, SymbolTable,
            WORK_OPTIONS, WRITE_OPTIONS,
        },
        limits::{NESTING_MAX, REPEAT_MAX, WORKERS_MAX},
        words::{ALLOW, Word, find_keyword, spells, unquoted},
    },
};
use std::cmp::Ordering;

/// A statement, with the blocks that belong to it.
pub(super) struct Node<'t> {
    /// Its first word; for an `if`, that of the condition.
    pub(super) at: Word<'t>,
    pub(super) kind: Kind<'t>,
}

pub(super) enum Kind<'t> {
    Simple(Simple),
    If { condition: Condition, then: Vec<Node<'t>>, otherwise: Vec<Node<'t>> },
    Repeat(u32, Vec<Node<'t>>),
}

/// Workers that run the same block.
pub(super) struct Team<'t> {
    pub(super) keyword: Word<'t>,
    pub(super) workers: Vec<(&'t str, ClientId)>,
    pub(super) block: Vec<Node<'t>>,
}

/// What is around a line.
#[derive(Clone, Copy, Default)]
struct Around {
    blocks: usize,
    has_loop: bool,
}

/// Reads one section after the other.
pub(super) struct Blocks<'r, 't> {
    pub(super) names: &'r mut SymbolTable,
    pub(super) findings: &'r mut Findings,
    /// By line: how many blocks are around it.
    pub(super) depths: &'r mut [usize],
    /// The workers so far.
    pub(super) workers: Vec<(&'t str, ClientId)>,
}

impl<'t> Blocks<'_, 't> {
    pub(super) fn team(&mut self, Section { head, body }: &Section<'t>) -> Team<'t> {
        let before = self.workers.len();
        let (_, block) = self.compound(head.cursor, body, Around::default(), Self::read_names);
        Team { keyword: head.cursor.peek(), workers: self.workers[before..].to_vec(), block }
    }

    /// `A, B`
    fn read_names(&mut self, cursor: &mut Cursor<'t>) -> Result<(), ParseError> {
        let first = self.workers.len();
        loop {
            let name = cursor.new_name(NameKind::Client)?;
            if self.workers.iter().any(|(known, _)| *known == unquoted(name.text)) {
                let twice = Problem::DeclaredTwice { name: name.text.into() };
                return Err(Diagnostic::at(twice, name).into());
            }
            if self.workers.len() == WORKERS_MAX {
                return Err(Diagnostic::of_mistake(Mistake::TooManyWorkers, name).into());
            }
            let client = self.names.add_client(name, true)?;
            self.workers.push((unquoted(name.text), client));
            // As in the other lists of names, the comma is optional.
            let is_name =
                cursor.kind() == Some(PieceKind::Word) && !STATEMENTS.contains(&cursor.peek().text);
            let is_last = !cursor.eat_kind(PieceKind::Comma) && !is_name;
            let is_alone = is_last && self.workers.len() == first + 1;
            let repeats_worker = is_name && spells(name.text, "worker");
            if !is_alone && (is_keyword(name.text) || repeats_worker) {
                self.findings.add(keyword_as_worker(name));
            }
            if is_last {
                return Ok(());
            }
        }
    }

    /// A keyword, what `head` reads, a colon, and then one statement or the lines `below`.
    fn compound<T>(
        &mut self,
        mut cursor: Cursor<'t>,
        below: &[Line<'t>],
        around: Around,
        head: fn(&mut Self, &mut Cursor<'t>) -> Result<T, ParseError>,
    ) -> (Option<T>, Vec<Node<'t>>) {
        let keyword = cursor.accept(cursor.peek_keyword(&["worker", "if", "else", "repeat"]));
        if around.blocks > NESTING_MAX {
            self.findings.add(Diagnostic::of_mistake(Mistake::TooDeep, keyword));
            return (None, Vec::new());
        }
        let has_loop = around.has_loop || keyword.text == "repeat";
        let around = Around { blocks: around.blocks + 1, has_loop };
        let head = head(self, &mut cursor).and_then(|head| colon(&mut cursor).map(|()| head));
        let head = self.findings.note(head);
        if head.is_some() && !cursor.at_end() {
            return (head, self.simple(cursor, below, around).into_iter().collect());
        }
        if head.is_some() && below.is_empty() {
            offer(&cursor, around, &["if", "else", "repeat"]);
            self.findings.add(Diagnostic::of_mistake(Mistake::EmptyBlock, keyword));
        }
        (head, self.block(below, around))
    }

    fn block(&mut self, mut lines: &[Line<'t>], around: Around) -> Vec<Node<'t>> {
        let mut nodes = Vec::new();
        let indent = lines.first().map(|line| line.indent).unwrap_or_default();
        let mut follows_if = false;
        while let [line, rest @ ..] = lines
            && !self.findings.is_enough()
        {
            let is_deeper = |it: &&Line| it.indent > line.indent && it.indent > indent;
            let below;
            (below, lines) = rest.split_at(rest.iter().take_while(is_deeper).count());
            let (cursor, first) = (line.cursor, line.cursor.peek_keyword(&STATEMENTS));
            self.depths[first.line as usize] = around.blocks;
            match line.indent.partial_cmp(&indent) {
                Some(Ordering::Equal) => {}
                Some(_) => self.findings.add(Diagnostic::of_mistake(Mistake::BadIndent, first)),
                None => self.findings.add(Diagnostic::of_mistake(Mistake::MixedIndent, first)),
            }
            match first.text {
                "" => offer(&cursor, around, if follows_if { &[] } else { &["else"] }),
                "if" => {
                    let (head, then) = self.compound(cursor, below, around, |_, it| {
                        Ok((it.peek_keyword(&CONDITIONS), condition(it)?))
                    });
                    nodes.extend(head.map(|(at, condition)| Node {
                        at,
                        kind: Kind::If { condition, then, otherwise: Vec::new() },
                    }));
                }
                "else" => {
                    if !follows_if {
                        self.findings.add(Diagnostic::of_mistake(Mistake::StrayElse, first));
                    }
                    let (_, block) = self.compound(cursor, below, around, |_, _| Ok(()));
                    if let Some(Node { kind: Kind::If { otherwise, .. }, .. }) = nodes.last_mut() {
                        *otherwise = block;
                    }
                }
                "repeat" => {
                    let (rounds, block) = self.compound(cursor, below, around, |_, it| rounds(it));
                    nodes
                        .extend(rounds.map(|it| Node { at: first, kind: Kind::Repeat(it, block) }));
                }
                _ => nodes.extend(self.simple(cursor, below, around)),
            }
            // A mistyped `if` has its own error, and its `else` needs none.
            follows_if = first.text == "if" || !STATEMENTS.contains(&first.text);
        }
        nodes
    }

    fn simple(
        &mut self,
        mut cursor: Cursor<'t>,
        below: &[Line],
        around: Around,
    ) -> Option<Node<'t>> {
        let at = cursor.peek_keyword(&STATEMENTS);
        // With a lock declared, `lock` is more likely meant as `acquire`.
        let is_outer = find_keyword(at.text, &OUTER)
            .is_some_and(|it| it != "lock" || self.names.locks.is_empty());
        let read = if is_outer {
            Err(Diagnostic::of_mistake(Mistake::InsideWorker, at).into())
        } else if at.text == "break" && !around.has_loop {
            Err(Diagnostic::of_mistake(Mistake::StrayBreak, at).meaning(Some("stop")).into())
        } else {
            simple(&mut cursor, self.names)
        };
        let simple = self.findings.note(read)?;
        if let Some(line) = below.first() {
            self.findings.add(Diagnostic::of_mistake(Mistake::BadIndent, line.cursor.peek()));
        }
        Some(Node { at, kind: Kind::Simple(simple) })
    }
}

/// Words of a sentence such as "workers A and B each run". They aren't keywords, but nobody means them as names.
const FILLERS: [&str; 9] = ["and", "both", "each", "all", "do", "does", "run", "in", "parallel"];

/// Whether the word spells a keyword or a filler. With a capital, as in `Read`, it's meant as a name.
fn is_keyword(word: &str) -> bool {
    let lists =
        [&STATEMENTS[..], &CONDITIONS, &OUTER, &ACTIONS, &WRITE_OPTIONS, &WORK_OPTIONS, &FILLERS];
    // No sentence about workers has `allow`, and older programs may have such a worker.
    let is_name = word.starts_with(char::is_uppercase) || spells(word, ALLOW);
    !is_name && lists.iter().any(|keywords| find_keyword(word, keywords).is_some())
}

/// Only a warning, because programs with such a worker have to keep their meaning.
fn keyword_as_worker(name: Word) -> Diagnostic {
    Diagnostic::at(Habit::KeywordAsWorker, name).into_warning()
}

/// Offers the statements that can go here.
fn offer(cursor: &Cursor, around: Around, except: &[&str]) {
    let fits = |word: &&str| !except.contains(word) && (around.has_loop || *word != "break");
    STATEMENTS.into_iter().filter(fits).for_each(|word| cursor.complete_with(&[word]));
}

fn rounds(cursor: &mut Cursor) -> Result<u32, ParseError> {
    cursor.complete_with(&["3"]);
    cursor.count_up_to(REPEAT_MAX)
}

fn colon(cursor: &mut Cursor) -> Result<(), ParseError> {
    cursor.complete_with(&[":"]);
    let (next, end) = (cursor.peek_keyword(&STATEMENTS), cursor.end_of_last());
    let missing = Diagnostic::of_mistake(Mistake::MissingColon, next);
    Err(match next.text {
        // A parenthesis that's still here stands for a colon.
        word if is_colon(word) || spells(word, ")") && cursor.is_respelled() => {
            cursor.take();
            return Ok(());
        }
        "if" => Diagnostic::of_mistake(Mistake::InlineBlock, next).into(),
        word if word.is_empty() || STATEMENTS.contains(&word) => missing.with_fix(end, ":").into(),
        _ if is_colon(cursor.peek_second()) => cursor.stray_piece(),
        _ => missing.into(),
    })
}
