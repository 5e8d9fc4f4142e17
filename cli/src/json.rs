//! A run and its diagnostics as JSON, with tokens as decimal strings.

use fencelab::{
    JSON_VERSION, Run,
    ids::Cast,
    printable::sign,
    program::Document,
    timeline::{Diagnostic, Edit, Parsed, Severity, Span},
    verdict::{Headline, Impact},
    wording::{self, Lang},
};
use serde::Serialize;
use serde_json::ser::{Formatter, PrettyFormatter};
use std::io;

/// Prints each `u64` as a decimal string. In the core, all tokens are `u64`s, and nothing else is.
/// As JSON numbers, 2^53 and 2^53 + 1 would become equal in readers that use doubles.
struct TokensAsText<'a>(PrettyFormatter<'a>);

impl Formatter for TokensAsText<'_> {
    fn write_u64<W: ?Sized + io::Write>(&mut self, writer: &mut W, value: u64) -> io::Result<()> {
        write!(writer, "\"{value}\"")
    }

    /// Also escapes characters that control a terminal. JSON itself requires that only below
    /// U+0020.
    fn write_string_fragment<W: ?Sized + io::Write>(
        &mut self,
        writer: &mut W,
        mut rest: &str,
    ) -> io::Result<()> {
        while let Some((place, c)) = rest.char_indices().find(|(_, c)| sign(*c) != *c) {
            write!(writer, "{}\\u{:04x}", &rest[..place], u32::from(c))?;
            rest = &rest[place + c.len_utf8()..];
        }
        writer.write_all(rest.as_bytes())
    }

    fn begin_array<W: ?Sized + io::Write>(&mut self, writer: &mut W) -> io::Result<()> {
        self.0.begin_array(writer)
    }

    fn end_array<W: ?Sized + io::Write>(&mut self, writer: &mut W) -> io::Result<()> {
        self.0.end_array(writer)
    }

    fn begin_array_value<W: ?Sized + io::Write>(
        &mut self,
        writer: &mut W,
        first: bool,
    ) -> io::Result<()> {
        self.0.begin_array_value(writer, first)
    }

    fn end_array_value<W: ?Sized + io::Write>(&mut self, writer: &mut W) -> io::Result<()> {
        self.0.end_array_value(writer)
    }

    fn begin_object<W: ?Sized + io::Write>(&mut self, writer: &mut W) -> io::Result<()> {
        self.0.begin_object(writer)
    }

    fn end_object<W: ?Sized + io::Write>(&mut self, writer: &mut W) -> io::Result<()> {
        self.0.end_object(writer)
    }

    fn begin_object_key<W: ?Sized + io::Write>(
        &mut self,
        writer: &mut W,
        first: bool,
    ) -> io::Result<()> {
        self.0.begin_object_key(writer, first)
    }

    fn begin_object_value<W: ?Sized + io::Write>(&mut self, writer: &mut W) -> io::Result<()> {
        self.0.begin_object_value(writer)
    }

    fn end_object_value<W: ?Sized + io::Write>(&mut self, writer: &mut W) -> io::Result<()> {
        self.0.end_object_value(writer)
    }
}

/// A run with names for its ids, and a sentence for each event.
#[derive(Serialize)]
struct Readable<'a> {
    version: u32,
    cast: &'a Cast,
    sentences: Vec<String>,
    passed: bool,
    headline: ReadableHeadline,
    /// For a program: the timeline that was run. The run's lines and spans are in this text.
    #[serde(skip_serializing_if = "Option::is_none")]
    timeline: Option<&'a str>,
    /// The warnings about the text that was run.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    warnings: Vec<DiagnosticView<'a>>,
    run: &'a Run,
}

#[derive(Serialize)]
struct ReadableHeadline {
    kind: &'static str,
    impact: Impact,
    says: String,
}

#[derive(Serialize)]
struct Unreadable<'a> {
    version: u32,
    diagnostics: Vec<DiagnosticView<'a>>,
}

#[derive(Serialize)]
struct DiagnosticView<'a> {
    code: &'static str,
    severity: Severity,
    span: Span,
    line: u32,
    message: String,
    help: String,
    fix: Option<&'a Edit>,
}

fn diagnostics(all: &[Diagnostic], lang: Lang) -> Vec<DiagnosticView<'_>> {
    let views = all.iter().map(|diagnostic| DiagnosticView {
        code: diagnostic.code().as_text(),
        severity: diagnostic.severity,
        span: diagnostic.span,
        line: diagnostic.line,
        message: diagnostic.message(lang),
        help: diagnostic.help(lang),
        fix: diagnostic.fix.as_ref(),
    });
    views.collect()
}

/// The run of `parsed`, which is the document's timeline, as JSON.
pub fn run(document: &Document, parsed: &Parsed, run: &Run, lang: Lang) -> String {
    let cast = &parsed.timeline.cast;
    let sentences = run.events.iter().map(|event| wording::event(event, cast, lang)).collect();
    let it = Headline::of(parsed, run);
    let headline = ReadableHeadline {
        kind: it.as_text(),
        impact: it.impact(),
        says: wording::headline(&it, cast, lang),
    };
    let timeline = document.is_program().then(|| parsed.text());
    let warnings = if document.is_program() { &parsed.diagnostics } else { document.diagnostics() };
    print(&Readable {
        version: JSON_VERSION,
        cast,
        sentences,
        passed: run.all_passed(),
        headline,
        timeline,
        warnings: diagnostics(warnings, lang),
        run,
    })
}

/// The diagnostics as JSON.
pub fn unreadable(document: &Document, lang: Lang) -> String {
    print(&Unreadable {
        version: JSON_VERSION,
        diagnostics: diagnostics(document.diagnostics(), lang),
    })
}

/// Any value as JSON.
pub fn print(value: &impl Serialize) -> String {
    let mut bytes = Vec::new();
    let format = TokensAsText(PrettyFormatter::new());
    let mut writer = serde_json::Serializer::with_formatter(&mut bytes, format);
    // Writing to memory cannot fail, and every key in the core's data is a string.
    if value.serialize(&mut writer).is_err() {
        bytes.clear();
    }
    bytes.push(b'\n');
    String::from_utf8_lossy(&bytes).into_owned()
}
