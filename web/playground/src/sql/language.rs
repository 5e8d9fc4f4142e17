//! What the editor learns about an SQL script: its colours, its marked lines, and its own names as completions.

use super::highlight::{self, KEYWORDS, Piece};
use crate::editor::{Completion, Completions, Language, Line, offsets::units_before};
use fencelab::{pick, wording::Lang};
use fencelab_lesson::Colours;
use fencelab_sql_lexer::Kind;
use std::ops::Range;

#[derive(Clone, PartialEq)]
pub struct SqlLanguage {
    pub script: String,
    /// What the reader doesn't edit, but may use names from: a challenge's tables and workers.
    pub setup: String,
    /// The lines that the verdict finds fault with.
    pub faulty: Vec<usize>,
    /// The lines of the statement that the replay is at.
    pub running: Vec<usize>,
    pub lang: Lang,
}

#[derive(Clone, Copy, PartialEq)]
enum Role {
    Table,
    Column,
    Value,
    Keyword,
}

impl Language for SqlLanguage {
    fn text(&self) -> &str {
        &self.script
    }

    fn lines(&self, numbers: Range<u32>) -> Vec<Line> {
        let all = highlight::lines(&self.script).into_iter().enumerate();
        let wanted = all.skip(numbers.start as usize).take(numbers.len());
        wanted.map(|(number, (text, letters))| self.line(number, text, &letters)).collect()
    }

    fn complete(&self, text: &str, caret: usize) -> Option<Completions> {
        let pieces = highlight::pieces(text);
        let here =
            pieces.iter().find(|piece| piece.bytes.start < caret && caret <= piece.bytes.end)?;
        let begun = text.get(here.bytes.start..caret)?.to_lowercase();
        if !matches!(here.kind, Kind::Word | Kind::Value) && begun != ":" {
            return None;
        }
        let mut names = names(&self.setup, &highlight::pieces(&self.setup));
        names.extend(self::names(text, &pieces));
        names.extend([":token", ":now"].map(|value| (value.to_owned(), Role::Value)));
        names.extend(KEYWORDS.split(' ').map(|keyword| (keyword.to_owned(), Role::Keyword)));
        // Enter accepts a completion, so a finished word gets none.
        if names.iter().any(|(name, _)| name.to_lowercase() == begun) {
            return None;
        }
        let mut options: Vec<Completion> = Vec::new();
        for (name, role) in names {
            if name.to_lowercase().starts_with(&begun)
                && options.iter().all(|option| option.label != name)
            {
                options.push(Completion {
                    apply: name.clone(),
                    label: name,
                    detail: role.word(self.lang),
                });
            }
        }
        let [from, to] = [here.bytes.start, here.bytes.end].map(|byte| units_before(text, byte));
        (!options.is_empty()).then_some(Completions { from, to, options })
    }
}

impl SqlLanguage {
    fn line(&self, number: usize, text: &str, letters: &str) -> Line {
        let (mut pieces, mut column) = (Vec::new(), 0);
        for (letter, piece) in Colours::split(text, letters).unwrap_or_default() {
            let end = column + units_before(piece, piece.len());
            pieces.extend(Colours::class(letter).map(|class| (column, end, class)));
            column = end;
        }
        let class = if self.faulty.contains(&number) {
            Some("faulty")
        } else {
            self.running.contains(&number).then_some("lit")
        };
        Line { pieces, class, result: None }
    }
}

impl Role {
    fn word(self, lang: Lang) -> &'static str {
        match self {
            Self::Table => pick!(lang, zh: "表", en: "table"),
            Self::Column => pick!(lang, zh: "列", en: "column"),
            Self::Value => pick!(lang, zh: "值", en: "value"),
            Self::Keyword => "",
        }
    }
}

/// The tables and columns that a text creates, and the values that its workers have.
fn names(text: &str, pieces: &[Piece]) -> Vec<(String, Role)> {
    let mut names = Vec::new();
    let (mut before, mut depth, mut is_in_table) = (String::new(), 0, false);
    for piece in pieces {
        let word = &text[piece.bytes.clone()];
        let is_name = piece.kind == Kind::Word && !highlight::is_keyword(word);
        let starts_column =
            depth == 1 && ["(", ","].contains(&&*before) || ["ADD", "COLUMN"].contains(&&*before);
        match word {
            _ if piece.kind == Kind::Comment => {
                names.extend(values_of_worker(word).map(|value| (value, Role::Value)));
                continue;
            }
            "(" => depth += 1,
            ")" => depth -= 1,
            ";" => (depth, is_in_table) = (0, false),
            _ if is_name && ["TABLE", "EXISTS"].contains(&&*before) => {
                names.push((word.to_owned(), Role::Table));
                is_in_table = true;
            }
            _ if is_name && is_in_table && starts_column => {
                names.push((word.to_owned(), Role::Column))
            }
            _ => {}
        }
        before = word.to_uppercase();
    }
    names
}

/// `-- worker A: id = 7, amount = 30` has `:id` and `:amount`.
fn values_of_worker(comment: &str) -> impl Iterator<Item = String> {
    let is_worker = comment.trim_start_matches(['-', ' ']).starts_with("worker");
    let before_signs = comment.rsplit('=').skip(1).filter(move |_| is_worker);
    before_signs.filter_map(|before| {
        let name = before
            .trim_end()
            .rsplit(|letter: char| !letter.is_alphanumeric() && letter != '_')
            .next()?;
        Some(format!(":{name}"))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    const SETUP: &str = "CREATE TABLE account (\n  id int PRIMARY KEY, balance decimal(5, 2), -- bank\n  CHECK (bogus > 0));\n\
                         -- worker A: id = 7, amount = 30\n";

    fn offered(script: &str) -> Vec<String> {
        let (setup, lang) = (SETUP.to_owned(), Lang::En);
        let language = SqlLanguage {
            script: String::new(),
            setup,
            faulty: Vec::new(),
            running: Vec::new(),
            lang,
        };
        let options =
            language.complete(script, script.len()).into_iter().flat_map(|found| found.options);
        options
            .map(|option| format!("{} {}", option.label, option.detail).trim().to_owned())
            .collect()
    }

    #[test]
    fn the_scripts_own_tables_columns_and_values_are_offered() {
        assert_eq!(offered("UPDATE ac"), ["account table"]);
        assert_eq!(offered("UPDATE account SET ba"), ["balance column"]);
        assert_eq!(
            offered("SET balance = :"),
            [":amount value", ":id value", ":token value", ":now value"]
        );
        assert_eq!(offered("ALTER TABLE account ADD fence int; SET fe"), ["fence column"]);
        assert_eq!(offered("UPDATE account wh"), ["WHEN", "WHERE"]);
    }

    #[test]
    fn nothing_is_offered_in_a_comment_a_string_or_a_finished_word() {
        for script in ["-- ba", "SET a = 'ba", "WHERE id IN", "UPDATE account ", "SET bog"] {
            assert_eq!(offered(script), [""; 0], "{script}");
        }
    }
}
