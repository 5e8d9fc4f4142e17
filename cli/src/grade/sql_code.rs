//! Decides which blocks of SQL in a message make one answer.

use super::{
    code::Piece,
    sql_blocks::{Block, blocks},
    start::Start,
};
use std::collections::BTreeSet;

/// The answers in a text. Blocks are steps of one answer, until one of them writes what an earlier one wrote for the
/// exercise: then it's another try.
pub fn pieces(text: &str, start: Start, count_max: usize) -> Vec<Piece> {
    let asked = written(&start.statements(start.text()));
    let writes = |code: &str| &written(&start.statements(code)) & &asked;
    let mut blocks = blocks(text);
    blocks.truncate(count_max);
    let mut answers: Vec<Piece> = Vec::new();
    for (place, Block { code, is_inline }) in blocks.iter().enumerate() {
        let is_copy = start.is_same(code);
        let own_writes = writes(code);
        let clashes = |other: &str| !writes(other).is_disjoint(&own_writes);
        // "Before:" and "After:". Below the answer, the exercise's statement may be a step of it.
        if is_copy && blocks[place + 1..].iter().any(|later| clashes(&later.code)) {
            continue;
        }
        match answers.last_mut() {
            Some(answer) if is_quote(code, &answer.code, start) => {}
            Some(answer) if is_copy || !clashes(&answer.code) => {
                answer.is_guess |= !is_migration(&answer.code, start) && !is_migration(code, start);
                // The last line may be a comment.
                answer.code.extend(["\n;\n", code]);
            }
            _ => {
                answers.push(Piece { code: code.clone(), is_guess: *is_inline && blocks.len() > 1 })
            }
        }
    }
    answers
}

/// An explanation may repeat a part of the answer.
fn is_quote(code: &str, answer: &str, start: Start) -> bool {
    let known = start.statements(answer);
    start.statements(code).iter().all(|statement| known.contains(statement))
}

fn is_migration(code: &str, start: Start) -> bool {
    let changes_tables =
        |statement: &String| statement.starts_with("alter ") || statement.starts_with("create ");
    start.statements(code).iter().all(changes_tables)
}

/// The columns that these statements set, and the tables that they insert into or delete from.
fn written(statements: &[String]) -> BTreeSet<String> {
    let mut all = BTreeSet::new();
    for statement in statements {
        let words: Vec<&str> = statement.split(' ').take_while(|word| *word != "where").collect();
        for three in words.windows(3) {
            if let ["set" | ",", name, "="] | [_, "into", name] | ["delete", "from", name] = three {
                all.insert((*name).to_owned());
            }
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    const EXERCISE: &str = "UPDATE t SET a = 0;";
    const UPDATE: &str = "UPDATE t SET a = 1\nWHERE id = :id;";

    fn codes(text: &str) -> Vec<String> {
        pieces(text, Start::Sql(EXERCISE), 9).into_iter().map(|piece| piece.code).collect()
    }

    #[test]
    fn sql_is_found_among_other_words() {
        let found = |text: String| codes(&text);
        assert_eq!(found(format!("Hi, here's mine:\n{UPDATE}\nThanks, I'm done")), [UPDATE]);
        let open = UPDATE.trim_end_matches(';');
        for around in [
            "Update the fence, too:",
            "With this change it's safe.",
            "Kind regards,\nAna",
            "谢谢老师",
            "Select a.sql.",
        ] {
            assert_eq!(found(format!("{around}\n{open}\n{around}")), [open]);
            assert!(found(around.to_owned()).is_empty());
        }
        let long = "UPDATE\n  t\nSET\n  a = 1\n\nWHERE id IN (\n7\n)\nRETURNING a";
        assert_eq!(found(format!("Hi\n{long}\nBye")), [long]);
        let column = "ALTER TABLE t ADD fence int";
        let steps = format!("First:\n```sql\n{column}\n```\nThen:\n```sql\n{UPDATE}\n```");
        assert_eq!(found(steps), [format!("{column}\n;\n{UPDATE}")]);
        let locked = format!("LOCK TABLES t WRITE;\n{UPDATE}\nUNLOCK TABLES");
        assert_eq!(found(format!("Hi\n{locked}")), [locked], "no statement is dropped");
    }

    #[test]
    fn sql_may_share_a_line_with_prose() {
        let one = UPDATE.replace('\n', " ");
        for text in [
            format!("My answer is: {one}"),
            format!("答：{one}谢谢"),
            format!("1. {one} Thanks!"),
            format!("I'd use `{one}`, since it's safe."),
            format!("So my answer is {one}"),
            format!("Here's mine: {one} It's safe; A's write can't land (it has 41)."),
        ] {
            assert_eq!(codes(&text), [&*one], "{text}");
        }
        let open = one.trim_end_matches(';');
        for text in [format!("It's {open}. That's all"), format!("答：{open}。这样就行了")]
        {
            assert_eq!(codes(&text), [open], "{text}");
        }
        for whole in [
            "UPDATE t SET a = 'x; y'",
            "BEGIN; UPDATE t SET a = 1; COMMIT",
            "UPDATE t SET a = 1; -- done; bye",
            "UPDATE t SET a = 1 /* Mine. Really; */ WHERE b = 2;",
        ] {
            assert_eq!(codes(whole), [whole]);
        }
    }

    #[test]
    fn blocks_are_steps_until_they_write_the_same_column() {
        let found = |text: String| codes(&text);
        let raise = "UPDATE t SET fence = :token;";
        assert_eq!(
            found(format!("First\n{raise}\nand then\n{UPDATE}")),
            [format!("{raise}\n;\n{UPDATE}")]
        );
        let other = "UPDATE t SET fence = 1, a = 2;";
        assert_eq!(found(format!("{UPDATE}\nOr maybe: {other}")), [UPDATE, other]);
        assert_eq!(found(format!("Before:\n{EXERCISE}\nAfter:\n{UPDATE}")), [UPDATE]);
        assert_eq!(
            found(format!("Add\n{raise}\nabove\n{EXERCISE}"))[0],
            format!("{raise}\n;\n{EXERCISE}")
        );
        let commented = format!("/* {other}\n{other} */\n{UPDATE}");
        assert_eq!(found(commented.clone()), [commented]);
    }
}
