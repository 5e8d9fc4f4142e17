//! Splits SQL into words, signs, strings and comments. Outside of strings, a Chinese keyboard's signs become ASCII.
//!
//! The checker and the site's editor both read scripts with this crate. Pages show the editor before they load the checker.

mod dialect;

pub use dialect::Dialect;

/// The kinds of tokens.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    /// A keyword, a name or a number.
    Word,
    /// A name in backticks, double quotes or brackets, with them.
    QuotedName,
    /// The text of a string, without its quotes.
    String,
    /// The name of a value, in small letters: `:id`, `#{id}` or `%(id)s`.
    Value,
    /// An operator, or punctuation.
    Sign,
    /// What only a server reads, as it's written: a function's body, a variable or an escaped string.
    Verbatim,
    /// What follows `--`, up to the end of the line.
    Comment,
    /// What couldn't be read. There's a mistake for it. Only a placeholder keeps its text.
    Invalid,
}

/// Why a piece of text is no token.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Unreadable {
    /// What this sign opens is never closed.
    Unclosed(String),
    /// A value without a name that we know, such as `?` or `$1`.
    Placeholder(String),
    /// PostgreSQL's `::`, in a text of no dialect.
    Cast,
    /// A sign without a meaning.
    Sign(char),
}

/// A `/*` that is never closed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct UnclosedComment {
    /// The line on which it begins.
    pub line: u32,
}

/// Other ways to write a sign. MyBatis' XML needs the first two.
const SIGNS: [(&str, &str); 5] =
    [("&lt;", "<"), ("&gt;", ">"), ("≤", "<="), ("≥", ">="), ("≠", "<>")];

/// The ASCII character that this one stands for outside of strings.
#[must_use]
pub fn plain(character: char) -> char {
    match character {
        '‘' | '’' => '\'',
        '。' => '.',
        '、' => ',',
        '《' => '<',
        '》' => '>',
        '−' => '-',
        '\u{200b}' | '\u{feff}' => ' ',
        _ => fencelab::text::half_width(character),
    }
}

fn is_in_word(character: char) -> bool {
    character.is_alphanumeric() || character == '_'
}

/// A comment that begins with `#` or `/*`, and so counts as space.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SkippedComment {
    /// The line on which it begins.
    pub line: u32,
    /// With its signs.
    pub text: String,
}

/// Reads one token after the other.
pub struct Lexer<'t> {
    rest: &'t [char],
    line: u32,
    dialect: Option<Dialect>,
    mysql: dialect::MysqlState,
    skipped: Vec<SkippedComment>,
}

impl<'t> Lexer<'t> {
    /// A lexer for a text whose first line has this number. With a dialect, it also reads what only its servers do.
    #[must_use]
    pub fn new(dialect: Option<Dialect>, rest: &'t [char], line: u32) -> Self {
        Self { rest, line, dialect, mysql: dialect::MysqlState::default(), skipped: Vec::new() }
    }

    /// What hasn't been read yet.
    #[must_use]
    pub fn rest(&self) -> &'t [char] {
        self.rest
    }

    /// The number of the line at which the rest begins.
    #[must_use]
    pub fn line(&self) -> u32 {
        self.line
    }

    /// What has been read since the rest was `before`.
    #[must_use]
    pub fn taken_since<'b>(&self, before: &'b [char]) -> &'b [char] {
        &before[..before.len() - self.rest.len()]
    }

    /// The comments that [`Self::skip_space`] has skipped since the last call.
    pub fn take_skipped(&mut self) -> Vec<SkippedComment> {
        std::mem::take(&mut self.skipped)
    }

    fn sees(&self, text: &str) -> bool {
        let mut rest = self.rest.iter();
        text.chars().all(|wanted| rest.next().is_some_and(|next| plain(*next) == wanted))
    }

    fn take(&mut self) -> Option<char> {
        let (first, rest) = self.rest.split_first()?;
        self.rest = rest;
        self.line += u32::from(*first == '\n');
        Some(*first)
    }

    fn eat(&mut self, text: &str) -> bool {
        let is_next = self.sees(text);
        if is_next {
            self.rest = &self.rest[text.chars().count()..];
        }
        is_next
    }

    /// Takes characters as long as their plain form is wanted, and returns them as they're written.
    fn take_while(&mut self, is_wanted: impl Fn(char) -> bool) -> String {
        let length = self.rest.iter().take_while(|next| is_wanted(plain(**next))).count();
        (0..length).filter_map(|_| self.take()).collect()
    }

    fn word(&mut self) -> String {
        self.take_while(is_in_word).chars().map(plain).collect()
    }

    /// Skips blanks, comments that mean nothing to us, and Markdown's fences. Returns whether there were any.
    ///
    /// # Errors
    /// If a `/*` is never closed.
    pub fn skip_space(&mut self) -> Result<bool, UnclosedComment> {
        let before = self.rest.len();
        loop {
            self.take_while(char::is_whitespace);
            let line = self.line;
            if self.skip_mysql_directive() || self.skip_psql_directive() {
                continue;
            }
            let has_hash_comments = self.dialect != Some(Dialect::Postgresql);
            let is_hint = self.dialect.is_some() && self.sees("/*+");
            let start = self.rest;
            if self.sees("```") {
                self.take_while(|next| next != '\n');
                continue;
            }
            if has_hash_comments && self.sees("#") && !self.sees("#{") {
                self.take_while(|next| next != '\n');
            } else if !is_hint && self.eat("/*") {
                while !self.eat("*/") {
                    self.take().ok_or(UnclosedComment { line })?;
                }
            } else {
                return Ok(self.rest.len() < before);
            }
            let text = self.taken_since(start).iter().collect();
            self.skipped.push(SkippedComment { line, text });
        }
    }

    /// Reads the next token.
    ///
    /// # Errors
    /// If that's no token. The lexer has moved past it then.
    pub fn token(&mut self) -> Result<(Kind, String), Unreadable> {
        if self.eat("--") {
            return Ok((Kind::Comment, self.take_while(|next| next != '\n')));
        }
        if let Some(token) = self.dialect_token()? {
            return Ok(token);
        }
        if let Some(name) = self.value()? {
            return Ok((Kind::Value, name.to_lowercase()));
        }
        if let Some((_, sign)) = SIGNS.into_iter().find(|(written, _)| self.eat(written)) {
            return Ok((Kind::Sign, sign.to_owned()));
        }
        let word = self.word();
        if !word.is_empty() {
            return Ok((Kind::Word, word));
        }
        let first = self.take().unwrap_or_default();
        match plain(first) {
            '\'' if first == '\'' => Ok((Kind::String, self.quoted(first, &['\''])?)),
            '\'' => Ok((Kind::String, self.quoted(first, &['’', '‘', '＇', '\''])?)),
            '“' | '”' => Ok((Kind::String, self.quoted(first, &['”', '“'])?)),
            '"' | '`' | '[' => self.quoted_name(plain(first)),
            '?' | '$' | '@' => {
                let name = self.take_while(|next| is_in_word(next) || "{}".contains(next));
                Err(Unreadable::Placeholder(format!("{}{name}", plain(first))))
            }
            sign if sign.is_ascii_punctuation() => Ok((Kind::Sign, sign.to_string())),
            other => Err(Unreadable::Sign(other)),
        }
    }

    /// The name of a value, if one is next.
    fn value(&mut self) -> Result<Option<String>, Unreadable> {
        if self.eat("::") {
            return Err(Unreadable::Cast);
        }
        let starts_name = |next: &char| plain(*next).is_alphabetic() || plain(*next) == '_';
        if self.rest.get(1).is_some_and(starts_name) && self.eat(":") {
            return Ok(Some(self.word()));
        }
        // As psql quotes a variable.
        if self.eat(":'") {
            return self.quoted('\'', &['\'']).map(Some);
        }
        if self.sees("%s") && !self.rest.get(2).is_some_and(|next| is_in_word(*next)) {
            self.eat("%s");
            return Err(Unreadable::Placeholder("%s".into()));
        }
        if self.eat("#{") {
            // MyBatis allows an object before a dot, and options after a comma.
            let inside = self.take_while(|next| !"}\n".contains(next));
            let path = inside.split([',', '，']).next().unwrap_or_default().trim();
            let name = path.rsplit('.').next().unwrap_or_default().to_owned();
            return if self.eat("}") {
                Ok(Some(name))
            } else {
                Err(Unreadable::Unclosed("#{".into()))
            };
        }
        let before = self.rest;
        if self.eat("%(") {
            let name = self.word();
            if self.eat(")s") {
                return Ok(Some(name));
            }
        }
        // It's the remainder of a division.
        self.rest = before;
        Ok(None)
    }

    /// The text up to one of these quotes. Two quotes in a row stand for one.
    fn quoted(&mut self, opening: char, closing: &[char]) -> Result<String, Unreadable> {
        let mut text = String::new();
        loop {
            match self.take() {
                None | Some('\0') => return Err(Unreadable::Unclosed(opening.to_string())),
                Some(quote) if closing.contains(&quote) => {
                    if self.rest.first() != Some(&quote) {
                        return Ok(text);
                    }
                    text.extend(self.take());
                }
                Some(other) => text.push(other),
            }
        }
    }

    fn quoted_name(&mut self, opening: char) -> Result<(Kind, String), Unreadable> {
        let closing = if opening == '[' { ']' } else { opening };
        let name = self.take_while(|next| ![closing, '\n', '\0'].contains(&next));
        if !self.eat(&closing.to_string()) {
            return Err(Unreadable::Unclosed(opening.to_string()));
        }
        Ok((Kind::QuotedName, format!("{opening}{name}{closing}")))
    }
}
