//! A timeline has no statement for a program's `wait`, such as a slow call. In a run of a program, a comment such as
//! `# 2s A wait 12s` stands in for it. This module reads those back for the picture.

use crate::{
    ids::ClientId,
    time::Ms,
    timeline::{
        Parsed,
        ast::{Action, Statement, When},
        parse_as_typed,
        words::PieceKind,
    },
};

/// A time in which a worker runs, and sends nothing.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Wait {
    /// The worker.
    pub client: ClientId,
    /// When the wait begins.
    pub from: Ms,
    /// When it ends.
    pub until: Ms,
}

impl Wait {
    /// All of a timeline, in the order of their lines.
    #[must_use]
    pub fn all(parsed: &Parsed) -> Vec<Self> {
        let comments = parsed.pieces.iter().filter(|piece| piece.kind == PieceKind::Comment);
        comments.filter_map(|piece| Self::read(parsed, piece.span.of(parsed.text()))).collect()
    }

    /// But for its keyword, such a comment is the line of a pause.
    fn read(parsed: &Parsed, comment: &str) -> Option<Self> {
        let (start, length) = comment.strip_prefix('#')?.rsplit_once(" wait ")?;
        let pause = parse_as_typed(&format!("{start} pause {length}"));
        let line = pause.timeline.lines.first().filter(|_| pause.is_readable())?;
        let (When::At(from), Statement::Do(worker, Action::Pause(length))) =
            (line.when, &line.statement)
        else {
            return None;
        };

        let name = pause.timeline.cast.client(*worker).raw();
        let mut workers = (0..).map(ClientId).zip(&parsed.timeline.cast.clients);
        let (client, _) = workers.find(|(_, own)| *own == name)?;
        Some(Self { client, from: from.value, until: from.value.plus(length.value) })
    }
}
