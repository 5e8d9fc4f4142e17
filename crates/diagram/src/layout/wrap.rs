//! Breaks words into lines.

use super::{TEXT, text_width};

/// Breaks a text into at most `most` lines of this width. A word that is too long for any line loses its middle. If
/// the lines don't suffice, so does the text, since similar names tend to differ at their ends.
#[must_use]
pub fn wrap(text: &str, width: f64, most: usize) -> Vec<String> {
    let mut lines = Vec::new();
    for mut rest in text.lines() {
        while !rest.is_empty() {
            let (line, later) = rest.split_at(line_end(rest, width));
            lines.push(cut_to_fit(line.trim_end(), width));
            rest = later.trim_start();
        }
    }
    if lines.len() > most {
        lines.drain(most - 1..lines.len() - 1);
        lines[most - 1] = cut_to_fit(&format!("…{}", lines[most - 1]), width);
    }
    lines
}

/// The length of the first line: up to the last place that fits, or else up to the first.
fn line_end(text: &str, width: f64) -> usize {
    let fits = |end: &usize| text_width(text[..*end].trim_end(), TEXT) <= width;
    let pairs = text.char_indices().skip(1).zip(text.chars());
    let breaks = |rule: fn(char, char) -> bool| {
        let places = pairs.clone().filter(move |((_, next), last)| rule(*last, *next));
        places.map(|((place, _), _)| place).chain([text.len()])
    };
    // In `MySQL 库存`, the space is a better place than the middle of the Chinese word.
    let is_full = |end: &usize| text_width(&text[..*end], TEXT) > width * 0.7;
    let at_space = breaks(|last, _| last == ' ').take_while(fits).last().filter(is_full);
    let between_words = at_space.or_else(|| breaks(is_between_words).take_while(fits).last());
    let between_parts = || breaks(is_between_parts).take_while(fits).last();
    between_words
        .or_else(between_parts)
        .or_else(|| breaks(is_between_parts).next())
        .unwrap_or(text.len())
}

/// Chinese has no spaces, and can break anywhere but before punctuation.
fn is_between_words(last: char, next: char) -> bool {
    let is_wide = last >= '\u{2e80}' || next >= '\u{2e80}';
    last == ' ' || is_wide && !"，。、；：？！）”".contains(next)
}

/// The parts of `kube-controller-manager`, `/ls/cell/primary` or `PaymentGatewayService`.
fn is_between_parts(last: char, next: char) -> bool {
    let follows_sign = "-_/.:@".contains(last) && next.is_alphanumeric();
    is_between_words(last, next) || follows_sign || last.is_lowercase() && next.is_uppercase()
}

fn cut_to_fit(line: &str, width: f64) -> String {
    if text_width(line, TEXT) <= width {
        return line.to_owned();
    }
    // The narrowest letter is a third of an em wide, so no more than this many can fit.
    let most = (1..).take_while(|count: &u32| f64::from(*count) * TEXT / 3.0 <= width).count();
    let signs: Vec<char> = line.chars().collect();
    let cuts = (1..signs.len().min(most)).rev().map(|kept| {
        let (start, end) = (&signs[..kept - kept / 3], &signs[signs.len() - kept / 3..]);
        start.iter().chain(&['…']).chain(end).collect::<String>()
    });
    let mut fitting = cuts.filter(|cut| text_width(cut, TEXT) <= width);
    fitting.next().unwrap_or_else(|| "…".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_ends_between_words_or_their_parts() {
        assert_eq!(wrap("Redis lock", 54.0, 3), ["Redis", "lock"]);
        assert_eq!(wrap("数据库\n订单表的一行", 54.0, 3), ["数据库", "订单表的", "一行"]);
        assert_eq!(wrap("lock api-server", 80.0, 3), ["lock", "api-server"]);
        assert_eq!(wrap("MySQL 库存", 62.0, 3), ["MySQL", "库存"]);
        assert_eq!(wrap("PaymentGateway", 70.0, 3), ["Payment", "Gateway"]);
    }

    #[test]
    fn a_cut_is_marked_and_keeps_the_end() {
        assert_eq!(wrap(&format!("{}7", "x".repeat(100)), 54.0, 3), ["xxxx…7"]);
        assert_eq!(
            wrap("billing worker of eu-1", 54.0, 2),
            ["billing", "…of eu-1"].map(|line| cut_to_fit(line, 54.0))
        );
    }
}
