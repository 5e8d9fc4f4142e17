//! Makes one answer of the SQL in a message, and says how sure that is.

mod blocks;

use super::{
    prose::{hides_lines, is_sentence},
    snippet::{Certainty, Snippet},
    starter_code::StarterCode,
};
use crate::words;
use blocks::{Block, has_signs, verbs};
use fencelab_sql::{Exercise, Scanner};

/// A text with more bytes, or more places where a statement could begin, isn't searched.
pub const BYTES_MAX: usize = 65_536;
pub const VERBS_MAX: usize = 500;

/// Between captions with these words, the exercise's own script is no part of the answer. An
/// underscore stands for a space.
pub const OLD: &str =
    "before broken exercise fix_the fix_this given instead old original starter 之前 修改 原 题目";
pub const NEW: &str = "after answer fix fixed mine my new now solution 之后 改 新 答 代码";
/// Below a caption with one of these, a block may be no step of the answer.
const DISMISSED: &str = "alternative alternatively another didn don not option or rejected \
    tried wrong 不 没 错 放弃 备选 另一 或者 也可以";

/// The SQL in a text, also with errors. `None` if it's all prose.
pub fn snippet(text: &str, starter: StarterCode, exercise: &Exercise) -> Option<Snippet> {
    let verb_count = verbs(text).count();
    if verb_count == 0 && !has_signs(text) {
        return None;
    }
    let is_short = text.len() <= BYTES_MAX && verb_count <= VERBS_MAX;
    let Some(scanner) = Scanner::new(exercise).filter(|_| is_short) else {
        return Some(Snippet::whole(text));
    };
    let message = blocks::read(text, scanner);
    let prose_has_sql = message.prose.iter().any(|prose| has_signs(prose) || has_keyword(prose));
    let is_mistyped = message.has_mistake || message.blocks.is_empty() && prose_has_sql;
    let mut snippet = if is_mistyped && !message.prose.iter().any(|prose| is_sentence(prose)) {
        Snippet::whole(text)
    } else {
        joined(&message.blocks, starter)?
    };
    if !message.prose.is_empty() {
        let is_guess = prose_has_sql || starter.is_quoted_in(&snippet.code);
        snippet.doubt(if is_guess { Certainty::Guess } else { Certainty::AmongProse });
    }
    if begins_write(&message.prose.join(" "), exercise) || message.blocks.iter().any(is_withdrawn) {
        snippet.doubt(Certainty::Ambiguous);
    }
    if ends_in_comment_with_code(&snippet.code, text) {
        snippet.doubt(Certainty::LostLineBreaks);
    }
    Some(snippet)
}

/// After `//` or Markdown's `~~`, a statement may be meant not to run.
fn is_withdrawn(block: &Block) -> bool {
    let lead = block.caption.rsplit('\n').next().unwrap_or_default().trim();
    lead.starts_with("//") || lead.ends_with("//") || lead.ends_with("~~")
}

fn has_keyword(prose: &str) -> bool {
    let words = words::split(prose);
    let has_lock = words.windows(2).any(|pair| pair.join(" ").eq_ignore_ascii_case("for update"));
    has_lock || words.iter().any(|word| *word == "BEGIN" || word.eq_ignore_ascii_case("commit"))
}

/// Whether prose has the start of a statement that writes to one of the exercise's tables.
fn begins_write(prose: &str, exercise: &Exercise) -> bool {
    let tables = exercise.table_names();
    let prose = prose.to_lowercase();
    let words = prose.split(|sign: char| sign.is_whitespace() || "(`".contains(sign));
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    words.windows(3).any(|three| match three {
        ["update", table, _] | ["insert", "into", table] | ["delete", "from", table] => {
            tables.iter().any(|name| name == table)
        }
        _ => false,
    })
}

fn ends_in_comment_with_code(code: &str, text: &str) -> bool {
    let (code, comment) = code.split_at(Scanner::code(code).unwrap_or_default().end);
    let could_go_on = !code.ends_with([';', '；']) || verbs(comment).next().is_some();
    let has_code = could_go_on && has_signs(comment) && !text.trim().contains('\n');
    let is_closed = comment.trim_start().starts_with("/*") && comment.trim_end().ends_with("*/");
    !is_closed && (has_code || hides_lines(comment, text))
}

/// Blocks are the steps of one answer, unless two of them write the same: those may be two tries.
fn joined(blocks: &[Block], starter: StarterCode) -> Option<Snippet> {
    let mut steps: Vec<&Block> = Vec::new();
    for block in blocks {
        let is_replaced = blocks.iter().any(|other| replaces(other, block, starter));
        let is_quote = block.is_mention && steps.iter().any(|step| repeats(block, step, starter));
        if !is_replaced && !is_quote {
            steps.push(block);
        }
    }
    // A block may end in a comment.
    let code = steps.iter().map(|step| &*step.code).collect::<Vec<_>>().join("\n;\n");
    let mut snippet = Snippet::whole(&code);
    let scripts = steps.iter().filter(|step| !is_migration(&step.code, starter)).count();
    if scripts > 1 || steps.len() < blocks.len() || steps.first()?.is_mention {
        snippet.doubt(Certainty::Guess);
    }
    for (place, step) in steps.iter().enumerate() {
        for later in &steps[place + 1..] {
            let is_dismissed = caption_has(step, DISMISSED) || caption_has(later, DISMISSED);
            if is_dismissed
                || step.is_mention != later.is_mention
                || clash(&step.code, &later.code, starter)
            {
                snippet.doubt(Certainty::Ambiguous);
            }
        }
    }
    Some(snippet)
}

/// "Before:" and "After:". Without such words, the exercise's statement may be a step of the answer.
fn replaces(new: &Block, old: &Block, starter: StarterCode) -> bool {
    let has_captions = caption_has(old, OLD) && (old.is_mention || caption_has(new, NEW));
    has_captions
        && starter.is_same(&old.code)
        && !starter.is_same(&new.code)
        && clash(&old.code, &new.code, starter)
}

fn caption_has(block: &Block, wanted: &str) -> bool {
    has_word(block.caption.trim_end().lines().next_back().unwrap_or_default(), wanted)
}

pub fn has_word(caption: &str, wanted: &str) -> bool {
    let caption = caption.to_lowercase();
    let words: Vec<&str> = caption.split(|sign: char| !sign.is_alphabetic()).collect();
    let joined = format!("_{}_", words.join("_"));
    wanted.split(' ').any(|word| {
        if word.is_ascii() { joined.contains(&format!("_{word}_")) } else { caption.contains(word) }
    })
}

fn repeats(block: &Block, earlier: &Block, starter: StarterCode) -> bool {
    let known = starter.statements(&earlier.code);
    starter.statements(&block.code).iter().all(|statement| known.contains(statement))
}

fn is_migration(code: &str, starter: StarterCode) -> bool {
    let statements = starter.statements(code);
    statements.iter().all(|own| own.starts_with("alter ") || own.starts_with("create "))
}

/// Whether both write something that the exercise's script writes.
pub fn clash(one: &str, other: &str, starter: StarterCode) -> bool {
    let [one, other, given] = [one, other, starter.text()].map(|code| written(code, starter));
    given.iter().any(|name| one.contains(name) && other.contains(name))
}

/// Whether this code writes something more often than the exercise's script does. A lease's grant, renewal
/// and release write the same column, but they aren't several tries.
pub fn repeats_a_write(code: &str, starter: StarterCode) -> bool {
    let [given, own] = [starter.text(), code].map(|text| written(text, starter));
    let count = |all: &[String], name| all.iter().filter(|other| *other == name).count();
    let script = starter.statements(starter.text()).join(" ");
    let is_deadline = |name: &str| script.contains(&format!(" {name} = :now"));
    given.iter().any(|name| count(&own, name) > count(&given, name) && !is_deadline(name))
}

/// The columns that this code sets, and the tables that it inserts into or deletes from, once for each time.
fn written(code: &str, starter: StarterCode) -> Vec<String> {
    let mut all = Vec::new();
    for statement in starter.statements(code) {
        let words: Vec<&str> = statement.split(' ').take_while(|word| *word != "where").collect();
        for three in words.windows(3) {
            if let ["set" | ",", name, "="] | [_, "into", name] | ["delete", "from", name] = three {
                all.push((*name).to_owned());
            }
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;
    use Certainty::{Ambiguous, AmongProse, Guess, LostLineBreaks, Whole};

    const OLD_SCRIPT: &str = "UPDATE t SET a = 0;";
    const UPDATE: &str = "UPDATE t SET a = 1\nWHERE id = :id;";

    fn read(text: &str) -> Option<(String, Certainty)> {
        let file = format!("CREATE TABLE t (id int, a int);\n-- worker A, B: id = 1\n{OLD_SCRIPT}");
        let exercise = Exercise::read(&file);
        let snippet = snippet(text, StarterCode::Sql(&file, &exercise), &exercise)?;
        Some((snippet.code.trim().to_owned(), snippet.certainty))
    }

    #[track_caller]
    fn assert_read(text: &str, code: &str, certainty: Certainty) {
        assert_eq!(read(text), Some((code.to_owned(), certainty)), "{text}");
    }

    #[test]
    fn a_text_of_sql_stays_whole_also_with_mistakes() {
        for whole in [
            "UPDATE t SET a = 'x; y'",
            "BEGIN; UPDATE t SET a = 1; COMMIT",
            "begin;\nupdate t set a = 1;\ncommit",
            "UPDATE t SET a = 1; -- done; bye",
            "UPDATE t SET a = 1 /* Mine. Really; */ WHERE id = 2;",
            "UPDATE t SET a = 1\n# only mine.\nWHERE id = 2\n-- or not?\nOR TRUE",
            "/* UPDATE t SET a = 2;\nThat was wrong. */\nUPDATE t SET a = 1",
            "update t\nset a = 1,\nwhere id = :id",
            "UPDATE t SET a = 1\nWHER id = :id",
            "UPDTE t SET a = 1;\nUPDATE t SET a = 2;",
            "SELECT a FROM t\nFOR SHARE",
            "LOCK TABLES t WRITE;\nUPDATE t SET a = 1;\nUNLOCK TABLES",
        ] {
            assert_eq!(read(whole).expect("it's SQL").0, whole);
        }
    }

    #[test]
    fn sql_is_found_among_other_words() {
        assert_read(&format!("Hi, here's mine:\n{UPDATE}\nThanks, I'm done"), UPDATE, AmongProse);
        let open = UPDATE.trim_end_matches(';');
        for around in [
            "Update the fence, too:",
            "With this change it's safe.",
            "Kind regards,\nAna <ana@example.org>",
            "谢谢老师",
            "Select a.sql.",
            "That's the end.",
        ] {
            assert_read(&format!("{around}\n{open}\n{around}"), open, AmongProse);
            assert_eq!(read(around), None);
        }
        let long = "UPDATE\n  t\nSET\n  a = 1\n\nWHERE id IN (\n7\n)\nRETURNING a";
        assert_read(&format!("Hi\n{long}\nBye for now"), long, AmongProse);
        let column = "ALTER TABLE t ADD fence int";
        let steps = format!("First:\n```sql\n{column}\n```\nThen:\n```SQL\n{UPDATE}\n```");
        assert_read(&steps, &format!("{column}\n;\n{UPDATE}"), AmongProse);
        assert_read(&format!("{UPDATE}\nThe key is\n```\nWHERE id = :id;\n```"), UPDATE, Guess);
    }

    #[test]
    fn sql_may_share_a_line_with_prose() {
        let one = UPDATE.replace('\n', " ");
        for (text, certainty) in [
            (format!("My answer is: {one}"), AmongProse),
            (format!("答：{one}谢谢"), AmongProse),
            (format!("1. {one} Thanks!"), AmongProse),
            (
                format!("Here's mine: {one} It's safe; A's write can't land (it has 41)."),
                AmongProse,
            ),
            (format!("I'd use `{one}`, since it's safe."), Guess),
            (format!("So my answer is {one}"), Guess),
        ] {
            assert_read(&text, &one, certainty);
        }
        let open = one.trim_end_matches(';');
        assert_read(&format!("Mine: {open}. That's all"), open, AmongProse);
        assert_read(&format!("答：{open}。这样就行了"), open, AmongProse);
    }

    #[test]
    fn a_line_that_could_go_on_in_a_statement_is_never_dropped() {
        for rest in ["OR id = 2", "or true.", "or id = 2."] {
            let (code, _) = read(&format!("{UPDATE}\nAnd older ones:\n{rest}")).expect("it's SQL");
            assert!(code.ends_with(rest), "{code}");
        }
    }

    #[test]
    fn blocks_are_steps_unless_they_may_be_tries_or_remarks() {
        let raise = "UPDATE t SET fence = :token;";
        let steps = format!("{raise}\n;\n{UPDATE}");
        assert_read(&format!("First\n{raise}\nand after that\n{UPDATE}"), &steps, Guess);
        assert_read(&format!("Without `{raise}` it's\n{UPDATE}"), &steps, Ambiguous);
        for sign in ["// ", "~~"] {
            let text = format!("{sign}{raise}\n{UPDATE}");
            assert_read(&text, &format!("{raise}\n{UPDATE}"), Ambiguous);
        }
        let text = format!("{raise}\nAn alternative that I rejected:\n{UPDATE}");
        assert_read(&text, &steps, Ambiguous);
        assert_read(&format!("Before:\n{OLD_SCRIPT}\nAfter:\n{UPDATE}"), UPDATE, Guess);
        assert_read(&format!("{UPDATE}\n这样就不是原来的{OLD_SCRIPT}了"), UPDATE, Guess);
        for (first, second) in [(OLD_SCRIPT, UPDATE), (UPDATE, OLD_SCRIPT), (UPDATE, UPDATE)] {
            let text = format!("First:\n{first}\nThen:\n{second}");
            assert_read(&text, &format!("{first}\n;\n{second}"), Ambiguous);
        }
    }

    #[test]
    fn how_the_exercise_spells_its_table_changes_nothing() {
        let text = format!("{UPDATE}\nThen we update t once more, with the old value.");
        for table in ["TABLE t (", "TABLE t(", "TABLE\n  `t` (", "TABLE IF NOT EXISTS T("] {
            let file =
                format!("CREATE {table}id int, a int);\n-- worker A, B: id = 1\n{OLD_SCRIPT}");
            let exercise = Exercise::read(&file);
            let found =
                snippet(&text, StarterCode::Sql(&file, &exercise), &exercise).expect("it has SQL");
            assert_eq!(found.certainty, Ambiguous, "{table}");
        }
        assert_read(&format!("{UPDATE}\nThanks for your commitment."), UPDATE, AmongProse);
    }

    #[test]
    fn a_comment_on_the_only_line_may_hide_code() {
        for (text, certainty) in [
            ("UPDATE t SET a = 1 -- store it WHERE id = :id", LostLineBreaks),
            ("UPDATE t SET a = 1 WHERE id = 1 # and older ones    OR TRUE", LostLineBreaks),
            ("UPDATE t SET a = 1; -- then UPDATE t SET a = 2;", LostLineBreaks),
            ("UPDATE t SET a = 1; -- since a < 2", Whole),
            ("UPDATE t SET a = 1 -- store it", Whole),
            ("UPDATE t\nSET a = 1 -- not WHERE id = :id", Whole),
        ] {
            assert_read(text, text, certainty);
        }
    }
}
