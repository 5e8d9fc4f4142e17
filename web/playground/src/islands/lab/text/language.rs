//! What the editor learns about a timeline or a program: its colours, results, problems and completions.

use super::{expectations::LINES_MAX, meanings, pasted::is_other_code};
use crate::editor::{
    Completion, Completions, Fix, Language, Line, Problem, Spot, offsets::units_before,
};
use fencelab::{
    ids::ClientId,
    program::{self, Document, is_program},
    timeline::{self, Diagnostic, Piece, PieceKind, Severity, ast::Span},
    verdict::Impact,
    wording::{self, Lang},
};
use fencelab_diagram::{
    paint::{colour_in, line_results},
    story::Story,
};
use std::{ops::Range, rc::Rc};

/// The class of each worker's colour.
const WORKERS: [&str; 6] = ["worker-0", "worker-1", "worker-2", "worker-3", "worker-4", "worker-5"];

#[derive(Clone, PartialEq)]
pub struct TimelineLanguage {
    pub document: Rc<Document>,
    /// The last valid text's, or a counterexample's.
    pub story: Rc<Story>,
    pub lit_line: Option<u32>,
    /// The lines that have moved along with a number.
    pub moved_lines: Vec<u32>,
    /// The number of events up to the playhead.
    pub seen: Option<usize>,
    pub lang: Lang,
}

/// The actions of most stories. They come first among the completions, since a list shows only a few.
const COMMON: [&str; 6] = ["acquire", "release", "read", "write", "work", "pause"];

impl Language for TimelineLanguage {
    fn text(&self) -> &str {
        self.document.parsed().text()
    }

    fn lines(&self, numbers: Range<u32>) -> Vec<Line> {
        let mut lines: Vec<Line> = numbers.clone().map(|number| self.line(number)).collect();
        let place =
            |number: u32| numbers.contains(&number).then(|| (number - numbers.start) as usize);
        for (number, words, class) in self.results(numbers.clone()) {
            let Some(place) = place(number) else { continue };
            lines[place].result = Some((words, class));
        }
        for (number, worker) in self.workers() {
            let Some(place) = place(number) else { continue };
            let line = &mut lines[place];
            let name = self.story.cast().client(worker);
            let others = line.result.take().map(|(others, _)| others).unwrap_or_default();
            line.result = Some((format!("{others} ◂ {name}"), self.colour(worker)));
            line.class = Some("lit");
        }
        lines
    }

    fn complete(&self, text: &str, caret: usize) -> Option<Completions> {
        let complete = if is_program(text) { program::complete } else { timeline::complete };
        let timeline::Completion { span, mut words } = complete(text, u32::try_from(caret).ok()?)?;
        words.sort_by_key(|word| !COMMON.contains(&word.as_str()));
        let rest = text.get(span.end as usize..)?;
        // At the end of a line, a word is followed by a space, ready for the next one.
        let space = if rest.is_empty() || rest.starts_with('\n') { " " } else { "" };
        let options = words.into_iter().map(|word| Completion {
            detail: meanings::of(&word, self.story.cast(), self.lang),
            apply: if word == "=" { word.clone() } else { format!("{word}{space}") },
            label: word,
        });
        let [from, to] = [span.start, span.end].map(|byte| units_before(text, byte as usize));
        Some(Completions { from, to, options: options.collect() })
    }

    fn problems(&self) -> Vec<Problem> {
        if is_other_code(&self.document) {
            return Vec::new();
        }
        self.document.diagnostics().iter().map(|diagnostic| self.problem(diagnostic)).collect()
    }

    fn opens_block(&self, line: &str) -> bool {
        let code = line.split('#').next().unwrap_or_default();
        code.trim_end().ends_with([':', '：']) && (self.document.is_program() || is_program(line))
    }

    fn lit_line(&self) -> Option<u32> {
        self.lit_line
    }
}

impl TimelineLanguage {
    fn line(&self, number: u32) -> Line {
        let parsed = self.document.parsed();
        let whole = parsed.whole_line(number);
        let first = parsed.pieces.partition_point(|piece| piece.span.end <= whole.start);
        let own = parsed.pieces[first..].iter().take_while(|piece| piece.span.start < whole.end);
        let (mut pieces, mut column) = (Vec::new(), 0);
        for piece in own {
            let text = piece.span.of(parsed.text());
            let end = column + units_before(text, text.len());
            pieces.extend(self.class(piece).map(|class| (column, end, class)));
            column = end;
        }
        let lit = (self.lit_line == Some(number)).then_some("lit");
        let moved = self.moved_lines.contains(&number).then_some("moved");
        Line { pieces, class: lit.or(moved), result: None }
    }

    fn class(&self, piece: &Piece) -> Option<&'static str> {
        let text = piece.span.of(self.text());
        match piece.kind {
            PieceKind::Comment => Some("comment"),
            PieceKind::Quoted => self.worker_called(unquoted(text)).or(Some("string")),
            PieceKind::Word if is_number(text) => Some("number"),
            PieceKind::Word => {
                self.worker_called(text).or(meanings::is_keyword(text).then_some("keyword"))
            }
            PieceKind::Space
            | PieceKind::Newline
            | PieceKind::Arrow
            | PieceKind::Comma
            | PieceKind::Operator
            | PieceKind::Mark => None,
        }
    }

    /// The class of a worker's colour.
    fn worker_called(&self, name: &str) -> Option<&'static str> {
        let mut clients = (0..).map(ClientId).zip(&self.story.cast().clients);
        clients.find(|(_, own)| *own == name).map(|(client, _)| self.colour(client))
    }

    fn colour(&self, client: ClientId) -> &'static str {
        WORKERS[colour_in(self.story.cast(), client) as usize % WORKERS.len()]
    }

    /// What comes of each line, if the picture is about this very text. What a line expects comes last, and so wins.
    fn results(&self, numbers: Range<u32>) -> Vec<(u32, String, &'static str)> {
        if !self.document.is_readable() || self.story.is_of_other_text() {
            return Vec::new();
        }
        let mut results = Vec::new();
        let checked = self.story.run.expectations.iter().take(LINES_MAX);
        let met = checked.clone().filter(|expectation| expectation.passed);
        let unmet = checked.filter(|expectation| !expectation.passed);
        results.extend(met.map(|met| (met.line, "✓".to_owned(), "good")));
        for (number, words, impact) in line_results(&self.story, numbers, self.lang) {
            let class = match impact {
                Impact::Harm => "harm",
                Impact::Risk => "risk",
                Impact::Blocked => "good",
                Impact::Fine | Impact::Nothing => "plain",
            };
            results.push((number, words, class));
        }
        for unmet in unmet {
            let words = wording::expectation(unmet, self.story.cast(), self.lang);
            results.push((unmet.line, format!("✗ {words}"), "harm"));
        }
        results
    }

    /// The line of a program that each worker is at, while the reader steps through a run.
    fn workers(&self) -> Vec<(u32, ClientId)> {
        let (Some(program), Some(seen)) = (self.document.program(), self.seen) else {
            return Vec::new();
        };
        let mut positions = program.positions(self.story.timeline(), &self.story.run);
        positions.retain(|position| position.from.index() < seen);
        let workers = (0..).map(ClientId).take(self.story.cast().clients.len());
        let latest = workers
            .filter_map(|worker| positions.iter().rfind(|position| position.worker == worker));
        latest.filter_map(|position| Some((position.line?, position.worker))).collect()
    }

    fn problem(&self, diagnostic: &Diagnostic) -> Problem {
        let fix = diagnostic.fix.as_ref().zip(diagnostic.fix_label(self.lang));
        Problem {
            from: self.spot(diagnostic.span.start),
            to: self.spot(diagnostic.span.end),
            is_error: diagnostic.severity == Severity::Error,
            message: diagnostic.message(self.lang),
            fix: fix.map(|(edit, label)| Fix {
                label,
                from: self.spot(edit.span.start),
                to: self.spot(edit.span.end),
                text: edit.text.clone(),
            }),
        }
    }

    fn spot(&self, byte: u32) -> Spot {
        let parsed = self.document.parsed();
        let line = parsed.line_of(byte);
        let before = Span { start: parsed.whole_line(line).start, end: byte }.of(parsed.text());
        (line, units_before(before, before.len()))
    }
}

fn is_number(word: &str) -> bool {
    word.trim_start_matches(['+', '-']).starts_with(|letter: char| letter.is_ascii_digit())
}

fn unquoted(text: &str) -> &str {
    let mut letters = text.chars();
    letters.next();
    letters.next_back();
    letters.as_str()
}

#[cfg(test)]
mod tests;
