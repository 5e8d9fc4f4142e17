//! Reads a whole program: its outline, its scene, its blocks, and then its code.

use super::{
    block::{Blocks, Team},
    code::{Program, Worker},
    findings::Findings,
    flow,
    outline::outline,
    pitfalls, punctuation,
    unroll::{Step, unroll},
};
use crate::timeline::{
    self, Completion, Piece, Problem, Severity,
    ast::Span,
    diagnostics::repairs_in_program,
    editor::complete_with_parser,
    grammar::{CompletionRecorder, Cursor, Diagnostic, Mistake, Parser, size_error},
    limits::{LINES_MAX, TEXT_BYTES_MAX},
    words::{SourceLine, Word, lex, source_lines, spells},
};

/// A parsed program text.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Parsed {
    /// The diagnostics, in text order.
    pub diagnostics: Vec<Diagnostic>,
    pub(super) scene: timeline::Parsed,
    pub(super) program: Option<Program>,
    /// By line: how many blocks are around it.
    pub(super) depths: Vec<usize>,
}

impl Parsed {
    /// The program, if there are no errors. There may be warnings.
    #[must_use]
    pub fn program(&self) -> Option<&Program> {
        self.program.as_ref()
    }

    /// The text that was parsed.
    #[must_use]
    pub fn text(&self) -> &str {
        self.scene.text()
    }

    /// All pieces of the text, without gaps.
    #[must_use]
    pub fn pieces(&self) -> &[Piece] {
        &self.scene.pieces
    }

    /// Its names, locks, stores, goals and `allow` lines, as a timeline without statements. The text and the spans are the program's,
    /// so edits such as [`timeline::set_policy`] apply to it.
    #[must_use]
    pub fn scene(&self) -> &timeline::Parsed {
        &self.scene
    }
}

/// Parses a program. Like [`timeline::parse`], it never fails.
#[must_use]
pub fn parse(text: &str) -> Parsed {
    let pieces = lex(text);
    let mut lines = source_lines(&pieces);
    // After a brace, each further line would have an error of its own.
    let refusal = size_error(text, &lines);
    if let Some(refusal) = refusal.or_else(|| punctuation::read_over(text, &mut lines)) {
        let scene = Parser::new(text).finish(pieces, &lines);
        return Parsed { diagnostics: vec![refusal], scene, program: None, depths: Vec::new() };
    }
    let Read { mut parser, scene_lines, teams, depths, mut findings } = read(text, &lines, None);
    parser.workers =
        teams.iter().flat_map(|team| &team.workers).map(|(_, client)| *client).collect();
    let scene = parser.finish(pieces, &lines);
    scene.diagnostics.iter().for_each(|it| findings.add(it.clone()));
    if teams.is_empty() && findings.errors == 0 {
        findings.add(Diagnostic::of_mistake(Mistake::NoWorker, START));
    }
    // With a line left out, checking the paths would only mislead.
    let program = match findings.errors {
        0 => compile(&scene, scene_text(&scene_lines), &teams, &mut findings),
        _ => None,
    };
    let mut diagnostics = findings.all;
    if program.is_none() {
        replace_with_repairs(&scene, &mut diagnostics);
    }
    diagnostics.extend(program.as_ref().and_then(pitfalls::of_program));
    diagnostics.sort_by_key(|diagnostic| diagnostic.span.start);
    Parsed { diagnostics, scene, program, depths }
}

/// Replaces each error whose meaning is clear, such as `renew every 10s`, with one that says what to write.
fn replace_with_repairs(scene: &timeline::Parsed, diagnostics: &mut [Diagnostic]) {
    let spans: Vec<Span> = diagnostics.iter().map(|found| found.span).collect();
    for (found, better) in diagnostics.iter_mut().zip(repairs_in_program(scene, &spans)) {
        if found.severity == Severity::Error
            && let Some(better) = better
        {
            *found = better;
        }
    }
}

/// Completes the word at this byte offset, as [`timeline::complete`] does.
#[must_use]
pub fn complete(text: &str, caret: u32) -> Option<Completion> {
    let mut completion = complete_with_parser(text, caret, |lines, completing| {
        read(text, lines, Some(completing)).parser.names.cast
    })?;
    // The parser of `renew` offers `then write`, which only timelines have.
    let before = text[..completion.span.start as usize].trim_end();
    if before.rsplit(|c: char| !c.is_alphabetic()).next().is_some_and(|it| spells(it, "renew")) {
        completion.words.retain(|word| word != "then");
    }
    (!completion.words.is_empty()).then_some(completion)
}

/// Where a problem of the whole text is shown.
const START: Word = Word { text: "", span: Span { start: 0, end: 0 }, line: 0 };

struct Read<'t> {
    parser: Parser<'t>,
    scene_lines: Vec<Cursor<'t>>,
    teams: Vec<Team<'t>>,
    depths: Vec<usize>,
    findings: Findings,
}

fn read<'t>(
    text: &'t str,
    lines: &'t [SourceLine],
    completing: Option<&'t CompletionRecorder>,
) -> Read<'t> {
    let (mut parser, mut findings) = (Parser::new(text), Findings::default());
    let (sections, scene_lines) =
        outline(text, lines, completing, &mut parser.names, &mut findings);
    parser.parse_scene(scene_lines.clone());
    let mut depths = vec![0; lines.len()];
    let mut blocks = Blocks {
        names: &mut parser.names,
        findings: &mut findings,
        depths: &mut depths,
        workers: Vec::new(),
    };
    let teams = sections.iter().map(|section| blocks.team(section)).collect();
    Read { parser, scene_lines, teams, depths, findings }
}

fn scene_text(lines: &[Cursor]) -> String {
    lines.iter().map(|line| line.formatted_rest() + "\n").collect()
}

fn compile(
    parsed: &timeline::Parsed,
    scene: String,
    teams: &[Team],
    findings: &mut Findings,
) -> Option<Program> {
    let mut workers = Vec::new();
    let mut bytes = scene.len();
    let mut statements = parsed.clone();
    for team in teams {
        let too_long = || Diagnostic::of_mistake(Mistake::TooManySteps, team.keyword).into();
        let steps = findings.note(unroll(&team.block).ok_or_else(too_long))?;
        flow::check(&steps, findings);
        for step in &steps {
            let line = parsed.whole_line(step.node.at.line).of(parsed.text());
            bytes += line.len() * team.workers.len();
        }
        if let Some(problem) = too_long_to_run(bytes, scene.lines().count()) {
            findings.add(Diagnostic::at(problem, team.keyword));
            return None;
        }
        let code: Vec<_> = steps.iter().map(Step::instruction).collect();
        for &(name, client) in &team.workers {
            let lines = &mut statements.timeline.lines;
            let ops = steps.iter().map(|step| step.op(client, lines)).collect();
            workers.push(Worker { name: name.to_owned(), code: code.clone(), client, ops });
        }
    }
    for warning in
        pitfalls::unwritten_goals(&statements).chain(pitfalls::lines_without_effect(&statements))
    {
        findings.add(warning);
    }
    (findings.errors == 0).then_some(Program { scene, workers, statements })
}

/// Each run has to fit into a timeline, with room for times, names and faults.
fn too_long_to_run(bytes: usize, lines: usize) -> Option<Problem> {
    if bytes > TEXT_BYTES_MAX / 8 {
        return Some(Problem::TextTooLong { most: TEXT_BYTES_MAX / 8 });
    }
    (lines > LINES_MAX / 2).then_some(Problem::TooManyLines { most: LINES_MAX / 2 })
}
