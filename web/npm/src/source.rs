//! Reads a text from JavaScript.

use crate::{
    argument,
    error::{Outcome, unreadable},
    shape::Naming,
    utf16::Offsets,
    view,
};
use fencelab::{program::Document, timeline::limits::TEXT_BYTES_MAX, wording::Lang};
use wasm_bindgen::prelude::*;

/// A text from JavaScript, parsed.
pub struct Source {
    /// The parsed timeline or program.
    pub document: Document,
    offsets: Offsets,
}

impl Source {
    /// Parses a text. If it's too long, copies only as much as it takes to find that out.
    pub fn read(text: &JsValue) -> Outcome<Self> {
        let text = argument::string(text, "text")?;
        Ok(Self::of(&String::from(text.slice(0, units_read()))))
    }

    fn of(text: &str) -> Self {
        Self { document: Document::parse(text), offsets: Offsets::of(text) }
    }

    /// For a program: the timeline in which its workers run one after the other.
    pub fn in_turn(&self) -> Option<Self> {
        self.document.program().map(|it| Self::of(&it.in_turn()))
    }

    /// The names and offsets needed to convert this text's data to JavaScript values.
    pub fn naming(&self) -> Naming<'_> {
        Naming { cast: &self.document.parsed().timeline.cast, offsets: &self.offsets }
    }
}

/// One more than the core reads, because a code unit takes at least one byte.
pub fn units_read() -> u32 {
    u32::try_from(TEXT_BYTES_MAX + 1).unwrap_or(u32::MAX)
}

/// Reads a text that has to be valid.
pub fn readable(text: &JsValue) -> Outcome<Source> {
    let source = Source::read(text)?;
    let errors: Vec<_> = source.document.errors().collect();
    let Some(first) = errors.first() else { return Ok(source) };
    let (line, what) = (first.line + 1, first.message(Lang::En));
    let others = match errors.len() - 1 {
        0 => String::new(),
        others => format!(" (and {others} more)"),
    };
    let message = format!("the timeline cannot be run: line {line}: {what}{others}");
    let diagnostics = source.naming().shape(&view::diagnostics(&source.document))?;
    Err(unreadable(&message, &diagnostics))
}
