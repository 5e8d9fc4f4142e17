//! Shortens a value that has no room. A cut is marked unless it leaves the value's only number, and what is left fits no
//! other value of the story.

/// With more values than this, comparing each with all others would slow down a drag.
const VALUES_MAX: usize = 64;

/// The ways to shorten `value`, the longest first. `all` are the story's values, and may include it.
pub fn cuts(value: &str, all: &[String]) -> Vec<String> {
    if all.len() > VALUES_MAX {
        return Vec::new();
    }
    let others = || all.iter().filter(|other| *other != value);
    let starts = word_starts(value);
    let mut cuts = Vec::new();
    for (place, &start) in starts.iter().enumerate() {
        let (head, tail) = (without_last_signs(&value[..start]), &value[start..]);
        if !others().any(|other| other.ends_with(tail)) {
            // "…95" would look like the end of a longer number.
            let is_only_number =
                is_number(tail) && !head.contains(|sign: char| sign.is_ascii_digit());
            cuts.push(if is_only_number { tail.to_owned() } else { format!("…{tail}") });
        }
        // Of "price 90", the number says most.
        let drops_number = tail.contains(|sign: char| sign.is_ascii_digit());
        if !head.is_empty() && !drops_number && !others().any(|other| other.starts_with(head)) {
            cuts.push(format!("{head}…"));
        }
        let word = starts.get(place + 1).map(|end| without_last_signs(&value[start..*end]));
        let tells_apart = |word: &&str| {
            others().any(|other| other.starts_with(head))
                && !others().any(|other| other.contains(word))
        };
        cuts.extend(word.filter(tells_apart).map(|word| format!("…{word}…")));
    }
    let length = |text: &str| text.chars().count();
    cuts.retain(|cut| length(cut) < length(value));
    cuts.sort_by_key(|cut| std::cmp::Reverse(length(cut)));
    cuts
}

fn is_number(text: &str) -> bool {
    text.ends_with(|sign: char| sign.is_ascii_digit())
        && text.chars().all(|sign| sign.is_ascii_digit() || "+-−,.".contains(sign))
}

fn without_last_signs(text: &str) -> &str {
    text.trim_end_matches(|sign: char| !sign.is_alphanumeric())
}

/// Where each word but the first begins. A number is one word, with its sign and its separators.
fn word_starts(value: &str) -> Vec<usize> {
    let letters: Vec<(usize, char)> = value.char_indices().collect();
    let letter =
        |place: Option<usize>| place.and_then(|own| letters.get(own)).map_or(' ', |it| it.1);
    let is_start = |place: usize| {
        let [earlier, before] = [2, 1].map(|back| letter(place.checked_sub(back)));
        let [own, next] = [0, 1].map(|ahead| letter(Some(place + ahead)));
        // In "report-3", the hyphen is no minus.
        let is_sign = |sign: char, left: char| "+-−".contains(sign) && !left.is_alphanumeric();
        if own.is_ascii_digit() {
            let is_separator = ",.:".contains(before) && earlier.is_ascii_digit();
            return !before.is_ascii_digit() && !is_separator && !is_sign(before, earlier);
        }
        if is_sign(own, before) {
            return next.is_ascii_digit();
        }
        own.is_alphabetic() && (!before.is_alphanumeric() || is_ideograph(own))
    };
    (1..letters.len()).filter(|place| is_start(*place)).map(|place| letters[place].0).collect()
}

/// Chinese has no spaces, so a cut may come before any character.
fn is_ideograph(letter: char) -> bool {
    matches!(letter, '\u{3400}'..='\u{9fff}')
}

#[cfg(test)]
mod tests {
    use super::{cuts, is_number};

    fn shortest(value: &str, other: &str) -> Option<String> {
        cuts(value, &[value.to_owned(), other.to_owned()]).pop()
    }

    #[test]
    fn a_cut_keeps_what_differs_and_is_marked_unless_that_is_the_only_number() {
        let invoice = "invoice #2024-0042: 1,299.00 EUR,";
        for (value, other, cut) in [
            ("report-3", "report-1", "3"),
            ("replicas=3", "replicas=5", "3"),
            ("price 90", "price 95", "90"),
            ("价格90", "价格95", "90"),
            ("balance -30", "balance 30", "-30"),
            ("total 1,299.00", "total 2,299.00", "1,299.00"),
            ("order 7: 90", "order 7: 95", "…90"),
            ("90 yuan", "95 yuan", "90…"),
            ("plan B is final", "plan C is final", "…B…"),
            (&format!("{invoice} unpaid"), &format!("{invoice} paid in full"), "…unpaid"),
            (&format!("{invoice} paid in full"), &format!("{invoice} unpaid"), "…full"),
        ] {
            assert_eq!(shortest(value, other).as_deref(), Some(cut), "{value}");
        }
    }

    #[test]
    fn a_value_stays_whole_if_no_part_of_it_is_its_own() {
        assert_eq!(shortest("report 3", "old report 3"), None);
        assert_eq!(shortest("shipped", "cancelled"), None);
    }

    #[test]
    fn no_two_values_are_ever_cut_to_the_same_words() {
        let words = ["a", "job", "3", "-3", "13", "好"];
        let mut values = Vec::new();
        for (first, second) in words.iter().flat_map(|one| words.map(|other| (one, other))) {
            values.extend(words.map(|third| format!("order {first} {second}-{third}")));
        }
        for story in values.windows(8) {
            let all: Vec<_> = story.iter().map(|value| cuts(value, story)).collect();
            for (value, own) in story.iter().zip(&all) {
                for cut in own {
                    assert!(cut.contains('…') || is_number(cut), "{cut}");
                    assert!(value.contains(cut.trim_matches('…')), "{cut}");
                    let owners = all.iter().filter(|others| others.contains(cut));
                    assert_eq!(owners.count(), 1, "{cut} in {story:?}");
                }
            }
        }
    }
}
