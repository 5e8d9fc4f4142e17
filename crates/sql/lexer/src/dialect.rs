//! The tokens that only PostgreSQL or only MySQL has. They go to the server as they're written.

use super::{Kind, Lexer, Unreadable, is_in_word};

/// Whose SQL a text is, if a server runs it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Dialect {
    /// PostgreSQL's.
    Postgresql,
    /// MySQL's and MariaDB's.
    Mysql,
}

/// What the `mysql` client remembers while it reads a file.
#[derive(Clone, Default)]
pub(super) struct MysqlState {
    /// What ends a statement after a `DELIMITER` line, unless that's a semicolon.
    delimiter: Option<String>,
    /// Within `/*!50003 … */`, which is code for the server.
    is_in_versioned_comment: bool,
}

impl Lexer<'_> {
    /// Skips a `DELIMITER` line, or one end of a versioned comment. Returns whether there was one.
    pub(super) fn skip_mysql_directive(&mut self) -> bool {
        if self.dialect != Some(Dialect::Mysql) {
            return false;
        }
        if self.eat("/*!") {
            self.take_while(|next| next.is_ascii_digit());
            self.mysql.is_in_versioned_comment = true;
            return true;
        }
        if self.mysql.is_in_versioned_comment && self.eat("*/") {
            self.mysql.is_in_versioned_comment = false;
            return true;
        }
        let Some(delimiter) = self.delimiter_line() else { return false };
        self.take_while(|next| next != '\n');
        self.mysql.delimiter = (delimiter != ";").then_some(delimiter);
        true
    }

    /// Skips a line with which `pg_dump` guards `psql`. Returns whether there was one.
    pub(super) fn skip_psql_directive(&mut self) -> bool {
        let is_guard = self.sees("\\restrict ") || self.sees("\\unrestrict ");
        if self.dialect != Some(Dialect::Postgresql) || !is_guard {
            return false;
        }
        self.take_while(|next| next != '\n');
        true
    }

    fn delimiter_line(&self) -> Option<String> {
        if !self.sees("DELIMITER ") && !self.sees("delimiter ") {
            return None;
        }
        let line: String = self.rest.iter().take_while(|next| **next != '\n').collect();
        let delimiter = line["DELIMITER ".len()..].trim();
        let is_signs = !delimiter.is_empty() && delimiter.chars().all(|sign| ";/$|".contains(sign));
        is_signs.then(|| delimiter.to_owned())
    }

    /// The next token, if only this dialect has it.
    pub(super) fn dialect_token(&mut self) -> Result<Option<(Kind, String)>, Unreadable> {
        match self.dialect {
            None => Ok(None),
            Some(_) if self.sees("/*+") => self.enclosed("/*", "*/").map(Some),
            Some(Dialect::Postgresql) => self.postgresql_token(),
            Some(Dialect::Mysql) => self.mysql_token(),
        }
    }

    fn postgresql_token(&mut self) -> Result<Option<(Kind, String)>, Unreadable> {
        if let Some(quote) = self.dollar_quote() {
            return self.enclosed(&quote, &quote).map(Some);
        }
        if matches!(self.rest, ['E' | 'e', '\'', ..]) {
            self.take();
            return Ok(Some((Kind::Verbatim, format!("E{}", self.escaped_string()?))));
        }
        for sign in ["::", "[", "?|", "?&", "@?"] {
            if self.eat(sign) {
                return Ok(Some((Kind::Sign, sign.to_owned())));
            }
        }
        // Otherwise, they stand for a value without a name.
        let is_operator = match self.rest {
            ['?', rest @ ..] => matches!(rest, ['\'', ..] | [' ', '\'' | ':', ..]),
            ['@', next, ..] => !is_in_word(*next),
            _ => false,
        };
        if !is_operator {
            return Ok(None);
        }
        Ok(self.take().map(|sign| (Kind::Sign, sign.to_string())))
    }

    /// `$$` or `$body$`, if one is next.
    fn dollar_quote(&self) -> Option<String> {
        let rest = self.rest.strip_prefix(&['$'])?;
        let tag: String = rest.iter().take_while(|next| is_in_word(**next)).collect();
        let quote = format!("${tag}$");
        self.sees(&quote).then_some(quote)
    }

    fn mysql_token(&mut self) -> Result<Option<(Kind, String)>, Unreadable> {
        if let Some(delimiter) = self.mysql.delimiter.clone() {
            if self.eat(&delimiter) {
                return Ok(Some((Kind::Sign, ";".to_owned())));
            }
            if self.eat(";") {
                return Ok(Some((Kind::Verbatim, ";".to_owned())));
            }
        }
        match self.rest.first() {
            Some('\'' | '"') => Ok(Some((Kind::Verbatim, self.escaped_string()?))),
            Some('@') => {
                let variable = self.take_while(|next| next == '@' || is_in_word(next));
                Ok(Some((Kind::Verbatim, variable)))
            }
            _ => Ok(None),
        }
    }

    fn enclosed(&mut self, opening: &str, closing: &str) -> Result<(Kind, String), Unreadable> {
        let before = self.rest;
        self.eat(opening);
        while !self.eat(closing) {
            self.take().ok_or_else(|| Unreadable::Unclosed(opening.to_owned()))?;
        }
        Ok((Kind::Verbatim, self.taken_since(before).iter().collect()))
    }

    /// A string with its quotes, in which a backslash escapes the next character.
    fn escaped_string(&mut self) -> Result<String, Unreadable> {
        let before = self.rest;
        let quote = self.take().unwrap_or_default();
        loop {
            let next = self.take().ok_or_else(|| Unreadable::Unclosed(quote.to_string()))?;
            if next == '\\' || next == quote && self.rest.first() == Some(&quote) {
                self.take();
            } else if next == quote {
                return Ok(self.taken_since(before).iter().collect());
            }
        }
    }
}
