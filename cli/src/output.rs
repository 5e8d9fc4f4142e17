//! Text for standard output or standard error, which has colour only where somebody sees it.

use annotate_snippets::{
    Group, Renderer,
    renderer::{AnsiColor, Style},
};
use anstream::{AutoStream, ColorChoice};
use fencelab::printable::visible;
use std::{
    io::{self, ErrorKind, IsTerminal, Write},
    ops::AddAssign,
};

/// The colour of a mistake.
pub const ERROR: Style = AnsiColor::BrightRed.on_default().bold();

/// The colour of a warning.
pub const WARNING: Style = AnsiColor::Yellow.on_default().bold();

/// A text with and without colour. Keeping both tells our escape codes from those in a user's file: a terminal must
/// not obey theirs, and `fmt` must not strip them.
#[derive(Default)]
pub struct Output {
    plain: String,
    coloured: String,
    has_colour: bool,
}

impl Output {
    /// Adds text in a colour.
    pub fn push_styled(&mut self, style: Style, text: &str) {
        self.plain += text;
        self.coloured += &format!("{style}{}{style:#}", visible(text));
        self.has_colour = true;
    }

    /// Adds a diagnostic and ends its line. Each text in it must have gone through [`visible`].
    pub fn push_diagnostic(&mut self, diagnostic: Group) {
        let groups = [diagnostic];
        self.plain += &Renderer::plain().render(&groups);
        self.coloured += &Renderer::styled().render(&groups);
        self.has_colour = true;
        *self += "\n";
    }

    /// Writes it to standard output. A closed pipe (`fencelab run … | head`) isn't an error; a full disk is.
    pub fn print(&self) -> io::Result<()> {
        let stdout = io::stdout();
        let written = if self.has_colour && AutoStream::choice(&stdout) != ColorChoice::Never {
            write(AutoStream::auto(stdout), &self.coloured)
        } else if stdout.is_terminal() {
            write(stdout, &visible(&self.plain))
        } else {
            // Output for a file or another program isn't changed.
            write(stdout, &self.plain)
        };
        match written {
            Err(error) if error.kind() == ErrorKind::BrokenPipe => Ok(()),
            written => written,
        }
    }

    /// Writes it to standard error.
    pub fn eprint(&self) {
        // If that fails, there's nowhere left to report it.
        let _ = write(anstream::stderr(), &self.coloured);
    }
}

fn write(mut stream: impl Write, text: &str) -> io::Result<()> {
    stream.write_all(text.as_bytes())?;
    stream.flush()
}

impl From<String> for Output {
    fn from(plain: String) -> Self {
        Self { coloured: visible(&plain), plain, has_colour: false }
    }
}

impl AddAssign<&str> for Output {
    fn add_assign(&mut self, text: &str) {
        self.plain += text;
        self.coloured += &visible(text);
    }
}

impl AddAssign for Output {
    fn add_assign(&mut self, other: Self) {
        self.plain += &other.plain;
        self.coloured += &other.coloured;
        self.has_colour |= other.has_colour;
    }
}
