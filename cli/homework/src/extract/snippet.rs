//! Code from a student's message, and how sure we are that it's their answer.

/// The later ones allow less.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Certainty {
    /// It's a whole file, or all of a link.
    Whole,
    /// What we cut off is plain prose.
    AmongProse,
    /// We cut, joined or chose, and may have spoiled it. Only a pass has a score.
    Guess,
    /// We turned a document's formatting into spaces, and may have spoiled it. Only a pass has a score.
    ConvertedIndent,
    /// Our reading may also have mended it, so it has no score.
    Ambiguous,
    /// The same, because a comment may have run over the next lines.
    LostLineBreaks,
}

pub struct Snippet {
    pub code: String,
    pub certainty: Certainty,
}

impl Snippet {
    pub fn whole(code: &str) -> Self {
        Self { code: code.to_owned(), certainty: Certainty::Whole }
    }

    /// Makes it no more certain than this.
    pub fn doubt(&mut self, certainty: Certainty) {
        self.certainty = self.certainty.max(certainty);
    }
}
