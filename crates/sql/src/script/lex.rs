//! The tokens of a text, as `fencelab-sql-lexer` finds them, and ways to search in them.

pub use fencelab_sql_lexer::Dialect;
pub(crate) use fencelab_sql_lexer::Kind;

use super::{
    mistake::{Mistake, Problem},
    value::Value,
};
use fencelab::text::with_unix_line_ends;
use fencelab_sql_lexer::{Lexer, SkippedComment, UnclosedComment, Unreadable, plain};

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Token {
    pub(crate) kind: Kind,
    pub(crate) text: String,
    /// From 1.
    pub(crate) line: u32,
    pub(crate) has_space_before: bool,
}

impl Token {
    fn invalid(mistake: &Mistake, has_space_before: bool) -> Self {
        let text = match &mistake.problem {
            Problem::Placeholder { written, .. } => written.clone(),
            _ => String::new(),
        };
        Self { kind: Kind::Invalid, text, line: mistake.line, has_space_before }
    }

    /// Whether it's this keyword or sign.
    pub(crate) fn is(&self, text: &str) -> bool {
        matches!(self.kind, Kind::Word | Kind::Sign) && self.text.eq_ignore_ascii_case(text)
    }

    pub(crate) fn is_any(&self, texts: &[&str]) -> bool {
        texts.iter().any(|text| self.is(text))
    }

    /// Whether it's a semicolon that goes to the server, as in a routine's body.
    pub(crate) fn is_inner_semicolon(&self) -> bool {
        self.kind == Kind::Verbatim && self.text == ";"
    }

    /// As SQL.
    pub(crate) fn written(&self) -> String {
        match self.kind {
            Kind::String => Value::Text(self.text.clone()).to_string(),
            Kind::Value => format!(":{}", self.text),
            _ => self.text.clone(),
        }
    }

    /// The name that it may be, in small letters and without quotes.
    pub(crate) fn name(&self) -> Option<String> {
        match self.kind {
            Kind::Word | Kind::QuotedName => {
                Some(self.text.trim_matches(['`', '"', '[', ']']).to_lowercase())
            }
            Kind::String
            | Kind::Value
            | Kind::Sign
            | Kind::Verbatim
            | Kind::Comment
            | Kind::Invalid => None,
        }
    }
}

impl From<Unreadable> for Problem {
    fn from(unreadable: Unreadable) -> Self {
        match unreadable {
            Unreadable::Unclosed(opening) => Self::Unclosed(opening),
            Unreadable::Placeholder(written) => Self::placeholder(written),
            Unreadable::Cast => Self::unsupported("::"),
            Unreadable::Sign(sign) => Self::Syntax(sign.to_string()),
        }
    }
}

impl From<UnclosedComment> for Mistake {
    fn from(UnclosedComment { line }: UnclosedComment) -> Self {
        Problem::Unclosed("/*".into()).at(line)
    }
}

/// All tokens, and a mistake for each invalid one. `first_line` is the number of the first line.
pub(crate) fn tokens(text: &str, first_line: u32) -> (Vec<Token>, Vec<Mistake>) {
    tokens_in(None, text, first_line)
}

/// The same, and with a dialect also the tokens that only its servers read.
pub(crate) fn tokens_in(
    dialect: Option<Dialect>,
    text: &str,
    first_line: u32,
) -> (Vec<Token>, Vec<Mistake>) {
    read_tokens(dialect, text, first_line, false)
}

/// The tokens of a whole file, with a comment also for each `# …` and `/* … */`. The text of those
/// keeps their signs, so none of them is a special comment, but each can be a near miss.
pub(crate) fn tokens_of_file(dialect: Option<Dialect>, text: &str) -> (Vec<Token>, Vec<Mistake>) {
    read_tokens(dialect, text, 1, true)
}

fn read_tokens(
    dialect: Option<Dialect>,
    text: &str,
    first_line: u32,
    keeps_all_comments: bool,
) -> (Vec<Token>, Vec<Mistake>) {
    let characters: Vec<char> = with_unix_line_ends(text).chars().collect();
    let mut lexer = Lexer::new(dialect, &characters, first_line);
    let mut tokens = Vec::new();
    let mut mistakes = Vec::new();
    loop {
        let has_space_before = lexer.skip_space().unwrap_or_else(|comment| {
            let mistake = Mistake::from(comment);
            tokens.push(Token::invalid(&mistake, true));
            mistakes.push(mistake);
            true
        });
        if keeps_all_comments {
            for SkippedComment { line, text } in lexer.take_skipped() {
                tokens.push(Token { kind: Kind::Comment, text, line, has_space_before: true });
            }
        }
        if lexer.rest().is_empty() {
            return (tokens, mistakes);
        }
        let line = lexer.line();
        match lexer.token() {
            Ok((kind, text)) => tokens.push(Token { kind, text, line, has_space_before }),
            Err(unreadable) => {
                let mistake = Problem::from(unreadable).at(line);
                tokens.push(Token::invalid(&mistake, has_space_before));
                mistakes.push(mistake);
            }
        }
    }
}

/// Each token with its bytes in the text, read only as far as needed. Lines end in `\n`.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn spans(
    dialect: Option<Dialect>,
    text: &str,
) -> impl Iterator<Item = (Token, std::ops::Range<usize>)> {
    let characters: Vec<char> = text.chars().collect();
    let (mut taken, mut line, mut end) = (0, 1, 0);
    std::iter::from_fn(move || {
        let mut lexer = Lexer::new(dialect, &characters[taken..], line);
        let before = lexer.rest();
        let has_space_before = lexer.skip_space().ok()?;
        if lexer.rest().is_empty() {
            return None;
        }
        let start = end + byte_length(lexer.taken_since(before));
        let first_line = lexer.line();
        let (kind, text) = lexer.token().unwrap_or((Kind::Invalid, String::new()));
        end += byte_length(lexer.taken_since(before));
        taken += lexer.taken_since(before).len();
        line = lexer.line();
        Some((Token { kind, text, line: first_line, has_space_before }, start..end))
    })
}

#[cfg(not(target_arch = "wasm32"))]
fn byte_length(characters: &[char]) -> usize {
    characters.iter().map(|character| character.len_utf8()).sum()
}

/// Words of our own, on the line of `beside`.
pub(crate) fn own_tokens(text: &str, beside: &Token) -> Vec<Token> {
    tokens(&format!(" {text}"), beside.line).0
}

/// How many tokens the parentheses at the start have, with both ends. 0 if there are none, or
/// they're never closed.
pub(crate) fn length_of_parentheses(tokens: &[Token]) -> usize {
    let mut depth = 0;
    let close = tokens.iter().position(|token| {
        depth += i32::from(token.is("(")) - i32::from(token.is(")"));
        depth <= 0
    });
    close.filter(|close| *close > 0).map_or(0, |close| close + 1)
}

/// The parts between the commas that aren't in parentheses.
pub(crate) fn split_at_commas(tokens: &[Token]) -> impl Iterator<Item = &[Token]> {
    let mut depth = 0;
    tokens.split(move |token| {
        depth += i32::from(token.is("(")) - i32::from(token.is(")"));
        depth == 0 && token.is(",")
    })
}

/// How often these tokens ask whether one value is greater than another. `<>` and `->` don't.
pub(crate) fn orderings(tokens: &[Token]) -> usize {
    let signs = tokens.chunk_by(|one, next| {
        one.kind == Kind::Sign && next.is_any(&["<", ">", "="]) && !next.has_space_before
    });
    let operators = signs.map(|signs| signs.iter().map(|sign| &*sign.text).collect::<String>());
    let count = operators
        .filter(|operator| ["<", "<=", ">", ">="].contains(&operator.trim_start_matches(')')))
        .count();
    count + 2 * tokens.iter().filter(|word| word.is("BETWEEN")).count()
}

/// Where these keywords stand in a row.
pub(crate) fn find(tokens: &[Token], words: &str) -> Option<usize> {
    (0..tokens.len()).find(|place| after(&tokens[*place..], words).is_some())
}

/// What follows these keywords, if the tokens start with them.
pub(crate) fn after<'t>(mut tokens: &'t [Token], words: &str) -> Option<&'t [Token]> {
    for word in words.split(' ') {
        let (first, rest) = tokens.split_first()?;
        if !first.is(word) {
            return None;
        }
        tokens = rest;
    }
    Some(tokens)
}

/// The same text, with the signs that a server expects in place of a Chinese keyboard's. Strings and comments keep theirs.
///
/// # Errors
/// If a string or a comment is never closed, or a sign has no meaning.
pub fn with_plain_signs(text: &str) -> Result<String, Mistake> {
    let characters: Vec<char> = text.chars().collect();
    let mut lexer = Lexer::new(None, &characters, 1);
    let mut result = String::new();
    loop {
        let before = lexer.rest();
        lexer.skip_space()?;
        let blank = |letter: &char| {
            if plain(*letter) == ' ' || *letter == '\u{3000}' { ' ' } else { *letter }
        };
        result.extend(lexer.taken_since(before).iter().map(blank));
        let before = lexer.rest();
        let Some(first) = before.first() else { return Ok(result) };
        let line = lexer.line();
        let (kind, text) =
            lexer.token().map_err(|unreadable| Problem::from(unreadable).at(line))?;
        let written = lexer.taken_since(before);
        match kind {
            Kind::Comment => result += &format!("--{text}"),
            Kind::Word | Kind::Value | Kind::Verbatim | Kind::Invalid => {
                result.extend(written.iter().copied().map(plain))
            }
            Kind::Sign | Kind::String | Kind::QuotedName if first.is_ascii() => {
                result.extend(written)
            }
            Kind::Sign | Kind::QuotedName => result += &text,
            Kind::String => result += &Value::Text(text).to_string(),
        }
    }
}
