//! Puts numbers into the program of a case, and finds them in a text again.

use std::collections::BTreeMap;

/// The rule of a store that checks nothing. The reader may choose another, and go on changing numbers.
const UNCHECKED: &str = "accepts any";

/// What the reader has chosen in a template.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Values {
    /// The value of each `{name}`.
    pub numbers: BTreeMap<String, f64>,
    /// What stands in place of `accepts any`.
    pub rule: Option<String>,
}

/// The program with these values. `{lease}` stands for a number, and `{lease+1s}` for one that is 1 higher.
/// `+{amount}` becomes `-5` if the amount is negative.
#[must_use]
pub fn filled(template: &str, values: &Values) -> String {
    let mut pieces = template.split('{');
    let mut text = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        match piece
            .split_once('}')
            .and_then(|(place, rest)| Some((number_at(place, values)?, rest)))
        {
            Some((number, rest)) if number < 0.0 => {
                text = format!("{}{}{rest}", text.trim_end_matches('+'), spelled(number));
            }
            Some((number, rest)) => text += &format!("{}{rest}", spelled(number)),
            None => text += &format!("{{{piece}"),
        }
    }
    text.replacen(UNCHECKED, values.rule.as_deref().unwrap_or(UNCHECKED), 1)
}

fn number_at(place: &str, values: &Values) -> Option<f64> {
    let (name, more) = place.split_once('+').unwrap_or((place, "0s"));
    Some(values.numbers.get(name)? + read(more.strip_suffix('s')?)?)
}

/// The values of a text that differs from the template in nothing else.
#[must_use]
pub fn values_in(text: &str, template: &str) -> Option<Values> {
    let mut values = Values::default();
    for (line, pattern) in text.lines().zip(template.lines()) {
        values.rule = values.rule.or_else(|| own_rule(line, pattern));
        let mut pieces = pattern.split('{');
        let mut rest = line.get(pieces.next()?.len()..).unwrap_or_default();
        for (name, after) in pieces.filter_map(|piece| piece.split_once('}')) {
            let length = rest
                .find(|letter: char| !letter.is_ascii_digit() && letter != '.')
                .unwrap_or(rest.len());
            if !name.contains('+') {
                let has_minus = line[..line.len() - rest.len()].ends_with('-');
                let sign = if has_minus && has_plus(pattern, name) { -1.0 } else { 1.0 };
                values.numbers.insert(name.to_owned(), sign * read(&rest[..length])?);
            }
            rest = rest.get(length + after.len()..).unwrap_or_default();
        }
    }
    (filled(template, &values) == text).then_some(values)
}

/// Whether the pattern adds this number, so that a minus in its place means a negative number.
fn has_plus(pattern: &str, name: &str) -> bool {
    pattern.contains(&format!("+{{{name}}}"))
}

/// The rule that a line has in place of the pattern's [`UNCHECKED`].
fn own_rule(line: &str, pattern: &str) -> Option<String> {
    let is_changed = pattern.contains(UNCHECKED) && !line.contains(UNCHECKED);
    let rule = line.get(line.find("accepts ")?..)?;
    is_changed.then(|| rule.to_owned())
}

/// The text with other numbers in the lines that come from the template. Whatever else the reader has written stays.
#[must_use]
pub fn with_numbers(text: &str, template: &str, new: &BTreeMap<String, f64>) -> String {
    let old = numbers_in(text, template);
    let lines = text.split_inclusive('\n').map(|line| {
        let statement = line.trim();
        let changed = patterns(template).find_map(|pattern| {
            let rule = own_rule(statement, pattern);
            let [before, after] = [&old, new].map(|numbers| {
                filled(pattern, &Values { numbers: numbers.clone(), rule: rule.clone() })
            });
            (before == statement).then(|| line.replacen(statement, &after, 1))
        });
        changed.unwrap_or_else(|| line.to_owned())
    });
    lines.collect()
}

/// The lines of a template that have a number in them.
fn patterns(template: &str) -> impl Iterator<Item = &str> {
    template.lines().map(str::trim).filter(|pattern| pattern.contains('{'))
}

/// The numbers of those lines of the template that the text has anywhere.
#[must_use]
pub fn numbers_in(text: &str, template: &str) -> BTreeMap<String, f64> {
    let found = patterns(template)
        .filter_map(|pattern| text.lines().find_map(|line| values_in(line.trim(), pattern)));
    found.flat_map(|values| values.numbers).collect()
}

/// A number with at most three decimals. Rust's own formatting of floats would add 10 KB to the download.
#[must_use]
pub fn spelled(number: f64) -> String {
    let thousandths = fencelab_diagram::layout::rounded(number.abs() * 1_000.0);
    let sign = if number < 0.0 { "-" } else { "" };
    let text = format!("{sign}{}.{:03}", thousandths / 1_000, thousandths % 1_000);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// Reads what [`spelled`] writes. Further decimals are dropped.
#[must_use]
pub fn read(text: &str) -> Option<f64> {
    let (sign, text) = text.strip_prefix('-').map_or((1.0, text), |rest| (-1.0, rest));
    let (whole, decimals) = text.split_once('.').unwrap_or((text, ""));
    let thousandths: u32 = format!("{decimals:0<3}").get(..3)?.parse().ok()?;
    Some(sign * (f64::from(whole.parse::<u32>().ok()?) + f64::from(thousandths) / 1_000.0))
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEMPLATE: &str =
        "# 案例\nlock L  lease {lease}s\nstore S = \"{stock}\"  accepts any\nwait {lease+1s}s\n";

    #[test]
    fn numbers_are_found_among_other_changes() {
        let text = "# 案例\n# mine\n  lock L  lease 20s\nstore Other\nwait 7s\n";
        assert_eq!(numbers_in(text, TEMPLATE), [("lease".to_owned(), 20.0)].into());
    }

    #[test]
    fn a_negative_amount_takes_the_place_of_the_plus() {
        let template = "write +{amount} from read\nwrite -{order}\n";
        let numbers = [("amount".to_owned(), -5.0), ("order".to_owned(), 2.0)].into();
        let values = Values { numbers, rule: None };
        let text = filled(template, &values);
        assert_eq!(text, "write -5 from read\nwrite -2\n");
        assert_eq!(values_in(&text, template), Some(values));
        assert_eq!([read("-5"), read("--5"), read("-")], [Some(-5.0), None, None]);
    }

    #[test]
    fn new_numbers_leave_the_other_changes_alone() {
        let text = "# 案例\nlock L  lease 20s\n# mine\nstore S = \"3\"  accepts absent\n  wait 21s\nwait 7s";
        let new = [("lease".to_owned(), 5.0), ("stock".to_owned(), 9.0)].into();
        assert_eq!(
            with_numbers(text, TEMPLATE, &new),
            "# 案例\nlock L  lease 5s\n# mine\nstore S = \"9\"  accepts absent\n  wait 6s\nwait 7s"
        );
    }

    #[test]
    fn the_numbers_and_the_rule_are_found_again() {
        let numbers = [("lease".to_owned(), 12.5), ("stock".to_owned(), 300.0)].into();
        for rule in [None, Some("accepts version = read".to_owned())] {
            let values = Values { numbers: BTreeMap::clone(&numbers), rule };
            let text = filled(TEMPLATE, &values);
            assert!(
                text.contains("lease 12.5s\n")
                    && text.contains("wait 13.5s")
                    && text.contains("\"300\"")
            );
            assert_eq!(values_in(&text, TEMPLATE), Some(values));
            for other in
                [text.replace("13.5", "14"), text.replace("12.5", "甲"), format!("{text}read")]
            {
                assert_eq!(values_in(&other, TEMPLATE), None, "{other}");
            }
        }
    }
}
