//! A run and its diagnostics as JSON, with tokens as decimal strings.

use fencelab::{
    JSON_VERSION, Run, explore,
    ids::Cast,
    printable::sign,
    timeline::{Diagnostic, Parsed, ast::Timeline},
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
    /// What release 8885458 calls `passed`.
    met: bool,
    run: &'a Run,
}

#[derive(Serialize)]
struct Unreadable<'a> {
    version: u32,
    diagnostics: &'a [Diagnostic],
}

/// The run as JSON.
pub fn run(parsed: &Parsed, run: &Run, lang: Lang) -> String {
    let cast = &parsed.timeline.cast;
    let sentences = run.events.iter().map(|event| wording::event(event, cast, lang)).collect();
    let passed = run.all_passed();
    print(&Readable { version: JSON_VERSION, cast, sentences, passed, met: passed, run })
}

/// The diagnostics as JSON.
pub fn unreadable(parsed: &Parsed) -> String {
    print(&Unreadable { version: JSON_VERSION, diagnostics: &parsed.diagnostics })
}

/// What came of trying every order, with a sentence in `says`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ReadableExplored<'a> {
    version: u32,
    answer: explore::Answer,
    says: String,
    orders: i64,
    states: u32,
    complete: bool,
    broken: &'a [explore::Example],
    near: Option<&'a explore::Near>,
    #[serde(skip_serializing_if = "Option::is_none")]
    fix: Option<ReadableFix>,
    #[serde(skip_serializing_if = "Option::is_none")]
    from_read: Option<ReadableFix>,
    possible: &'a [explore::Example],
    assumed: Vec<&'static str>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    policies: Vec<ReadablePolicy<'a>>,
}

#[derive(Serialize)]
struct ReadableFix {
    says: String,
    text: String,
}

#[derive(Serialize)]
struct ReadablePolicy<'a> {
    policy: fencelab::store::Policy,
    fits: bool,
    answer: explore::Answer,
    broken: &'a [explore::Example],
}

#[derive(Serialize)]
struct ReadableUnsupported {
    version: u32,
    unsupported: Vec<UnsupportedLine>,
}

#[derive(Serialize)]
struct UnsupportedLine {
    line: u32,
    says: String,
}

/// What came of trying every order, as JSON.
pub fn explored(
    explored: &explore::Explored,
    [fix, from_read]: [Option<(String, String)>; 2],
    table: &[explore::OfPolicy],
    timeline: &Timeline,
    lang: Lang,
) -> String {
    // The highest whole number that every reader of JSON knows exactly.
    const MOST: i64 = (1 << 53) - 1;
    print(&ReadableExplored {
        version: JSON_VERSION,
        answer: explored.answer,
        says: wording::explored(explored, lang),
        orders: i64::try_from(explored.orders).unwrap_or(MOST).min(MOST),
        states: explored.states,
        complete: explored.complete,
        broken: &explored.broken,
        near: explored.near.as_ref(),
        fix: fix.map(|(says, text)| ReadableFix { says, text }),
        from_read: from_read.map(|(says, text)| ReadableFix { says, text }),
        possible: &explored.possible,
        assumed: wording::assumptions(&explored.options, timeline, lang),
        policies: table
            .iter()
            .map(|row| ReadablePolicy {
                policy: row.policy,
                fits: row.fits,
                answer: row.explored.answer,
                broken: &row.explored.broken,
            })
            .collect(),
    })
}

/// The lines that the explorer can't handle, as JSON.
pub fn unsupported(lines: &[explore::Unsupported], lang: Lang) -> String {
    let line = |it: &explore::Unsupported| UnsupportedLine {
        line: it.line,
        says: wording::unsupported(it, lang),
    };
    let unsupported = lines.iter().map(line).collect();
    print(&ReadableUnsupported { version: JSON_VERSION, unsupported })
}

fn print(value: &impl Serialize) -> String {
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
