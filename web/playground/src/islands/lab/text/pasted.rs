//! Recognises SQL, Java or Python in the editor. An error for each of its lines would help nobody.

use crate::ui::words::{Words, words};
use fencelab::{program::Document, wording::Lang};
use yew::prelude::*;

const SQL_STARTS: [&str; 6] =
    ["alter table ", "create table ", "delete from ", "insert into ", "select ", "update "];

/// Whether the text's errors are those of code in another language.
pub fn is_other_code(document: &Document) -> bool {
    let mut numbers: Vec<u32> = document.errors().map(|error| error.line).collect();
    numbers.sort_unstable();
    numbers.dedup();
    let parsed = document.parsed();
    let line =
        |number: &u32| parsed.whole_line(*number).of(parsed.text()).trim().to_ascii_lowercase();
    let lines: Vec<String> = numbers.iter().map(line).collect();
    let is_sql = |line: &String| {
        SQL_STARTS.iter().any(|start| line.starts_with(start)) && line.split(' ').count() > 2
    };
    let has_call = |line: &&String| line.contains('(') && line.ends_with([')', ';', '{', ':']);
    // In a program, a call is more likely to be a slip.
    lines.iter().any(is_sql) || !document.is_program() && lines.iter().filter(has_call).count() > 1
}

/// The one item of the list of problems.
pub fn problem(lang: Lang) -> Html {
    let Words { other_code, paste_sql, check_sql, .. } = *words(lang);
    let way = match sql_page() {
        Some(href) => {
            html! { <span class="fl-help">{ paste_sql }<a {href} target="_blank">{ check_sql }</a></span> }
        }
        None => html! { <span class="fl-help">{ "fencelab explore script.sql" }</span> },
    };
    html! { <li key="code" class="fl-problem fl-error" data-code="other-code"><strong>{ other_code }</strong>{ way }</li> }
}

/// It's below the lab, which a site or a package may lack.
fn sql_page() -> Option<String> {
    let lab = web_sys::window()?.document()?.body()?.get_attribute("data-link-page")?;
    lab.ends_with("/lab/").then(|| lab + "sql/")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn code_is_told_from_a_text_with_slips() {
        for (text, is_code) in [
            ("UPDATE stock SET n = n - 1\nWHERE id = ?", true),
            ("lock L\nA acquire\nselect n from stock;", true),
            ("RLock lock = redisson.getLock(key);\nlock.lock();\ntry {", true),
            ("with lock(key):\n    save(order)", true),
            ("lock L\nA aquire\nA pause 3", false),
            ("lock L\nupdate acquire\nA pause 3", false),
            ("lock L\nworker A, B:\n  acquire()\n  release()", false),
            ("lock L\nA acquire", false),
        ] {
            assert_eq!(is_other_code(&Document::parse(text)), is_code, "{text}");
        }
    }
}
