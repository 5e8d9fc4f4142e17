//! Splits a message into runs of SQL and the prose between them.

use crate::extract::prose::{first_word, is_address, is_fence, is_sentence};
use fencelab_sql::Scanner;
use std::{mem::take, ops::Range};

/// What a statement begins with, also one that we can't run.
const VERBS: [&str; 17] = [
    "ALTER", "BEGIN", "COMMIT", "CREATE", "DELETE", "DROP", "END", "INSERT", "LOCK", "REPLACE",
    "ROLLBACK", "SELECT", "SET", "START", "UNLOCK", "UPDATE", "WITH",
];

/// SQL with its comments.
pub struct Block {
    pub code: String,
    /// The prose and the comments above its first statement.
    pub caption: String,
    /// Whether it begins within a sentence, where it may be no more than an example.
    pub is_mention: bool,
}

#[derive(Default)]
pub struct Message {
    pub blocks: Vec<Block>,
    /// The lines, or parts of lines, that are in no block.
    pub prose: Vec<String>,
    /// Whether a block has a line that is no statement, but looks like a part of one.
    pub has_mistake: bool,
}

/// Whether a text has a comparison, an assignment or a named value.
pub fn has_signs(text: &str) -> bool {
    let is_value = |word: &str| word.starts_with(':') && !first_word(&word[1..]).is_empty();
    let mut words = text.split_whitespace().filter(|word| !is_address(word));
    let has_operator = words.any(|word| word.contains(['=', '<', '>', '＝', '＜', '＞', '≤', '≥']));
    has_operator && text.contains(char::is_alphanumeric) || text.split([' ', '(']).any(is_value)
}

pub fn is_verb(word: &str) -> bool {
    VERBS.iter().any(|verb| verb.eq_ignore_ascii_case(word))
}

/// The places where a statement could begin.
pub fn verbs(text: &str) -> impl Iterator<Item = usize> {
    let is_word_start =
        |at: &usize| !text[..*at].ends_with(|sign: char| sign.is_ascii_alphanumeric());
    let letters = text.match_indices(|sign: char| sign.is_ascii_alphabetic()).map(|(at, _)| at);
    letters.filter(is_word_start).filter(|at| is_verb(first_word(&text[*at..])))
}

pub fn read(text: &str, scanner: Scanner) -> Message {
    let mut reader = Reader {
        scanner,
        message: Message::default(),
        next: None,
        skipped: String::new(),
        last_code: String::new(),
    };
    for part in between_fences(text) {
        reader.read(&part);
    }
    reader.message
}

/// A fence's line may go on in code, if line breaks were lost.
fn between_fences(text: &str) -> Vec<String> {
    let mut parts = Vec::new();
    let mut part = String::new();
    for line in text.split_inclusive('\n') {
        if is_fence(line) {
            parts.push(take(&mut part));
            let rest = line.trim_start().trim_start_matches(['`', '~']);
            let language = first_word(rest);
            part += if is_verb(language) {
                rest
            } else {
                rest.trim_start().trim_start_matches(language).trim_start()
            };
        } else {
            part += line;
        }
    }
    parts.push(part);
    parts
}

struct Reader {
    scanner: Scanner,
    message: Message,
    /// The block that has begun, without its code so far.
    next: Option<Block>,
    /// The prose and the comments since the last code.
    skipped: String,
    /// The last statement, or the last line that looks like a part of one.
    last_code: String,
}

impl Reader {
    fn read(&mut self, text: &str) {
        let mut block_start = 0;
        let mut at = 0;
        while let Some(space) = Scanner::code_start(&text[at..]) {
            self.skipped += &text[at..at + space];
            at += space;
            let line_end = text[at..].find('\n').map_or(text.len(), |length| at + length);
            let statement = self.first_statement(text, at..line_end);
            let lead = &text[at..statement.as_ref().map_or(line_end, |found| found.start)];
            if self.is_code(lead, statement.is_some()) {
                self.message.has_mistake = true;
                self.add_code(&text[at..line_end], "");
                at = line_end;
                continue;
            }
            if !lead.is_empty() {
                self.end_block(&text[block_start..at]);
                self.skipped += lead;
                self.message.prose.push(lead.to_owned());
                at += lead.len();
                block_start = text.len() - text[at..].trim_start().len();
            }
            if let Some(statement) = statement {
                self.add_code(&text[statement.clone()], lead);
                at = statement.end;
            }
        }
        self.end_block(&text[block_start..]);
    }

    /// The first statement that begins on this line.
    fn first_statement(&mut self, text: &str, line: Range<usize>) -> Option<Range<usize>> {
        verbs(&text[line.clone()]).find_map(|offset| {
            let start = line.start + offset;
            let mut rest = &text[start..];
            if text[..start].ends_with('`') {
                rest = rest.split('`').next()?;
            }
            let end = start + self.scanner.statement_length(rest)?;
            // Sentences have "begin" and "end", too.
            let is_one_word = text[start..end] == *first_word(rest);
            let is_in_sentence = offset > 0 || text[end..].starts_with(['.', '。']);
            (!is_one_word || !is_in_sentence).then_some(start..end)
        })
    }

    /// Whether words that are no statement belong to one: they're mistyped, or were torn off.
    fn is_code(&mut self, words: &str, is_before_statement: bool) -> bool {
        let Some(code) = Scanner::code(words) else { return false };
        let words = &words[code];
        if self.last_code.contains(words) && words.contains(' ') {
            return false;
        }
        let continued = format!("{}\n{words}", self.last_code.trim_end_matches([';', '；']));
        let length = self.scanner.statement_length(&continued).unwrap_or(0);
        if !self.last_code.is_empty() && length >= continued.trim_end_matches(['.', '。']).len() {
            return true;
        }
        let first = first_word(words);
        let is_in_capitals = first.len() > 1 && first.bytes().all(|byte| byte.is_ascii_uppercase());
        let is_open = !self.last_code.is_empty() && !self.last_code.ends_with([';', '；']);
        let could_be_sql = (is_open || is_verb(first)) && (is_in_capitals || has_signs(words));
        let ends_statement = words.ends_with([';', '；']) && !is_before_statement;
        !is_sentence(words) && (could_be_sql || ends_statement)
    }

    /// `lead` is the prose in front of it on its line.
    fn add_code(&mut self, code: &str, lead: &str) {
        let caption = take(&mut self.skipped);
        let lead = lead.trim_end_matches([' ', '`']);
        let is_mention = lead.contains(char::is_alphabetic) && !lead.ends_with([':', '：']);
        self.next.get_or_insert(Block { code: String::new(), caption, is_mention });
        code[Scanner::code(code).unwrap_or_default()].clone_into(&mut self.last_code);
    }

    fn end_block(&mut self, code: &str) {
        if let Some(block) = self.next.take() {
            self.message.blocks.push(Block { code: code.trim_end().to_owned(), ..block });
        }
    }
}
