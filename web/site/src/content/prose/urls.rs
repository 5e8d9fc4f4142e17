//! Finds bare web addresses in a sentence.

use std::ops::Range;

/// Where the first address in this text is.
pub fn first(text: &str) -> Option<Range<usize>> {
    text.match_indices(['h', 'H', 'w']).find_map(|(start, _)| {
        let rest = &text[start..];
        let prefix = ["https://", "http://", "www."].into_iter().find(|prefix| {
            rest.get(..prefix.len()).is_some_and(|typed| typed.eq_ignore_ascii_case(prefix))
        })?;
        if text[..start]
            .ends_with(|letter: char| letter.is_ascii_alphanumeric() || "@/-_".contains(letter))
        {
            return None;
        }
        let address = address(&rest[prefix.len()..]);
        let has_host = address.starts_with(|letter: char| letter.is_ascii_alphanumeric())
            && (prefix != "www." || address.contains('.'));
        has_host.then_some(start..start + prefix.len() + address.len())
    })
}

/// The start of a text, as far as it belongs to an address.
fn address(text: &str) -> &str {
    let mut end = 0;
    let mut brackets = 0;
    for letter in text.chars() {
        let belongs = match letter {
            '(' | '[' => {
                brackets += 1;
                text[..end].contains(['/', '?'])
            }
            ')' | ']' => {
                brackets -= 1;
                brackets >= 0
            }
            '<' | '>' | '"' | '{' | '}' | '|' | '\\' => false,
            _ if letter.is_ascii() => letter.is_ascii_graphic(),
            _ => letter.is_alphanumeric() && continues_path(&text[..end], letter),
        };
        if !belongs {
            break;
        }
        end += letter.len_utf8();
    }
    text[..end].trim_end_matches(['.', ',', ':', ';', '!', '?', '\'', '*', '(', '['])
}

/// Chinese has no spaces, so `…/leases了解更多` ends before 了. In `…/wiki/租约`, the word is a part of the path.
fn continues_path(before: &str, letter: char) -> bool {
    let is_chinese = |letter: char| letter >= '\u{2e80}';
    let Some((_, path)) = before.split_once('/') else { return false };
    !is_chinese(letter)
        || path.ends_with(['/', '=', '#', '_', '-', '('])
        || path.ends_with(is_chinese)
}
