//! Decides whether a comment that resembles `-- never` or `-- result` is that heading, a mistake or a remark.
//!
//! A heading that is taken for a remark forbids nothing, so its script would pass unchecked. But a
//! remark may begin with the same word. What stands below the comment tells the two apart.

use super::{
    comment::{NEVER, RESULT, is_comment, is_misspelling, is_within_one_slip},
    lex::{Kind, Token},
    locks::is_lock_function,
    mistake::Problem,
    worker::workers,
};
use fencelab_sql_lexer::plain;

/// How a comment resembles a heading.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Likeness {
    /// `-- never:` or `-- never: negative stock`
    Label,
    /// `-- never.`, `-- nevr` or `/* never */`
    Misspelt,
    /// `-- never below zero` or `-- the stock is never negative`
    Sentence,
    /// `-- nevr below zero`
    MisspeltSentence,
}

/// A comment that resembles a heading.
#[derive(Clone, Copy)]
pub(super) struct Lookalike {
    /// [`NEVER`] or [`RESULT`].
    pub(super) word: &'static str,
    likeness: Likeness,
}

/// What stands below a comment.
#[derive(Clone, Copy)]
pub(super) struct Below {
    /// The next statement is a query, and no heading or worker's line comes before it.
    is_query_next: bool,
    /// Up to the next worker's line, every statement is a query.
    has_only_queries: bool,
    has_worker: bool,
}

/// What a [`Lookalike`] turns out to be.
pub(super) enum Meaning {
    Heading,
    Mistake(Problem),
    Remark,
}

impl Below {
    /// Whether queries that judge the script could begin here.
    fn ends_file(self) -> bool {
        self.has_only_queries && !self.has_worker
    }
}

impl Lookalike {
    pub(super) fn of(comment: &str) -> Option<Self> {
        let text = comment.chars().map(plain).collect::<String>().to_lowercase();
        let head = text.split(':').next().unwrap_or_default();
        let words: Vec<_> = head
            .split(|sign: char| !sign.is_alphanumeric())
            .filter(|word| !word.is_empty())
            .collect();

        for word in [NEVER, RESULT] {
            if head.trim() == word {
                return Some(Self { word, likeness: Likeness::Label });
            }
            if matches!(words[..], [only] if is_within_one_slip(only, word)) {
                return Some(Self { word, likeness: Likeness::Misspelt });
            }
        }
        // Chinese follows without a space.
        let first = words.first()?.split(|letter: char| !letter.is_ascii()).next();
        if first == Some(NEVER) || words.contains(&NEVER) {
            return Some(Self { word: NEVER, likeness: Likeness::Sentence });
        }
        let is_misspelt = !text.starts_with("/*") && is_misspelling(first?, NEVER);
        is_misspelt.then_some(Self { word: NEVER, likeness: Likeness::MisspeltSentence })
    }

    pub(super) fn is_sentence(self) -> bool {
        matches!(self.likeness, Likeness::Sentence | Likeness::MisspeltSentence)
    }

    /// For a comment on a line of its own.
    pub(super) fn meaning(self, below: Below) -> Meaning {
        let is_never_above_query = self.word == NEVER && below.is_query_next;
        let near_miss = Meaning::Mistake(Problem::NearComment(self.word));
        match self.likeness {
            Likeness::Label if below.ends_file() => Meaning::Heading,
            Likeness::Label if is_never_above_query => Meaning::Mistake(Problem::UnclearNever),
            Likeness::Misspelt if is_never_above_query => near_miss,
            Likeness::Misspelt if below.is_query_next && below.ends_file() => near_miss,
            Likeness::Sentence if below.is_query_next && below.has_only_queries => near_miss,
            Likeness::MisspeltSentence if below.is_query_next && below.has_only_queries => {
                Meaning::Mistake(Problem::MisspeltComment(self.word))
            }
            Likeness::Label
            | Likeness::Misspelt
            | Likeness::Sentence
            | Likeness::MisspeltSentence => Meaning::Remark,
        }
    }

    /// For a comment that follows this statement on its line, as `-- takes the lock` does.
    pub(super) fn meaning_after(self, statement: &[Token], below: Below) -> Meaning {
        let is_never = self.word == NEVER && !self.is_sentence();
        let is_beside_query = below.is_query_next || could_judge(statement);
        if is_never && is_beside_query && below.ends_file() {
            return Meaning::Mistake(Problem::UnclearNever);
        }
        Meaning::Remark
    }
}

/// Whether a comment is `-- never` or `-- result`, with at most a colon.
pub(super) fn is_bare_heading(comment: &str) -> bool {
    let without_colon = comment.trim_end().trim_end_matches([':', '：']);
    is_comment(without_colon, NEVER) || is_comment(without_colon, RESULT)
}

/// For each token: what stands below the comments that lead its statement.
pub(super) fn below_each(tokens: &[Token]) -> Vec<Below> {
    let is_worker_line =
        |token: &Token| token.kind == Kind::Comment && !matches!(workers(token, None), Ok(None));
    let is_heading = |token: &Token| token.kind == Kind::Comment && is_bare_heading(&token.text);
    // A heading or a worker's line also ends a statement that lacks its semicolon.
    let statements =
        tokens.chunk_by(|one, next| !one.is(";") && !is_heading(next) && !is_worker_line(next));

    let mut all = Vec::new();
    let mut below = Below { is_query_next: false, has_only_queries: true, has_worker: false };
    for statement in statements.rev() {
        let code_start = statement.iter().position(|own| own.kind != Kind::Comment && !own.is(";"));
        if let Some(start) = code_start {
            below.is_query_next = could_judge(&statement[start..]);
            below.has_only_queries &= below.is_query_next;
        }
        all.extend(statement.iter().map(|_| below));

        if is_worker_line(&statement[0]) {
            below = Below { is_query_next: false, has_only_queries: true, has_worker: true };
        } else if is_heading(&statement[0]) {
            below.is_query_next = false;
        }
    }
    all.reverse();
    all
}

/// Whether a statement could stand below a heading. `SELECT RELEASE_LOCK(…)` is a worker's.
fn could_judge(statement: &[Token]) -> bool {
    let writes = statement[0].is("WITH")
        && statement.iter().any(|token| token.is_any(&["INSERT", "UPDATE", "DELETE"]));
    statement[0].is_any(&["SELECT", "WITH", "VALUES"])
        && !writes
        && !statement.iter().any(is_lock_function)
}
