//! "Did you mean …?": suggests the word that a typo was probably meant to be.

use super::spelling::fold;

/// Longer words aren't compared: no keyword is that long, and a crafted text must not make the
/// search slow.
const LETTERS_MAX: usize = 32;

/// The candidate nearest to `word`, if it's near enough for a typo: at most one edit per three
/// letters, but at least one, and always fewer than there are letters. What people call an action
/// elsewhere comes first: `unlock` is nearer to `clock`, but means `release`.
#[must_use]
pub(crate) fn closest_match<'a>(word: &str, candidates: &[&'a str]) -> Option<&'a str> {
    let word = letters(word)?;
    let synonym = synonym(&word.iter().collect::<String>());
    if let Some(meant) = synonym.filter(|meant| candidates.contains(meant)) {
        return Some(meant);
    }

    let allowed = (word.len() / 3).max(1).min(word.len().saturating_sub(1));
    let mut best = None;
    let mut least = allowed + 1;
    for candidate in candidates {
        let Some(other) = letters(candidate) else { continue };
        if other.len().abs_diff(word.len()) > allowed
            || has_prefix(&word, &other)
            || has_prefix(&other, &word)
        {
            continue;
        }
        let distance = edit_distance(&word, &other);
        if distance < least {
            best = Some(*candidate);
            least = distance;
        }
    }
    best
}

/// Whether `long` is `short` with something in front that's no slip of a finger: `ungranted`, `!empty`, `tryAcquire`.
fn has_prefix(long: &[char], short: &[char]) -> bool {
    long.ends_with(short) && (long.len() > short.len() + 1 || long.first() == Some(&'!'))
}

/// What an action or a setting is called here, if other tools call it `word`.
fn synonym(word: &str) -> Option<&'static str> {
    Some(match word {
        "lock" => "acquire",
        "unlock" => "release",
        "extend" => "renew",
        "sleep" | "gc" | "stop" => "pause",
        "ttl" | "timeout" | "expiry" | "expires" | "session" => "lease",
        "kill" => "crash",
        "return" | "exit" => "stop",
        _ => return None,
    })
}

/// The letters in lowercase and half-width, or `None` if there are too many.
fn letters(word: &str) -> Option<Vec<char>> {
    let is_short = word.chars().nth(LETTERS_MAX).is_none();
    is_short.then(|| fold(word).chars().collect())
}

/// The edit distance: how many letters have to be added, dropped, changed or swapped with a
/// neighbour (optimal string alignment).
fn edit_distance(a: &[char], b: &[char]) -> usize {
    let mut two_above = [0; LETTERS_MAX + 1];
    let mut above = [0; LETTERS_MAX + 1];
    for (letters, distance) in above.iter_mut().enumerate() {
        *distance = letters;
    }

    for (i, x) in a.iter().enumerate() {
        let mut row = [i + 1; LETTERS_MAX + 1];
        for (j, y) in b.iter().enumerate() {
            let changed = above[j] + usize::from(x != y);
            let mut least = changed.min(above[j + 1] + 1).min(row[j] + 1);
            if i > 0 && j > 0 && *x == b[j - 1] && a[i - 1] == *y {
                least = least.min(two_above[j - 1] + 1);
            }
            row[j + 1] = least;
        }
        two_above = above;
        above = row;
    }
    above[b.len()]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slips_of_the_hand_are_recognised_and_other_words_are_not() {
        let words = &["acquire", "pause", "write"];
        assert_eq!(closest_match("pasue", words), Some("pause"));
        assert_eq!(closest_match("aquire", words), Some("acquire"));
        assert_eq!(closest_match("Write", words), Some("write"));
        assert_eq!(closest_match("ｗｒｉｔｅ", words), Some("write"));
        assert_eq!(closest_match("explode", words), None);
        assert_eq!(closest_match("sleep", words), Some("pause"));
        assert_eq!(closest_match("lock", &["clock", "acquire"]), Some("acquire"));
        assert_eq!(closest_match("lock", &["clock"]), Some("clock"));
        assert_eq!(closest_match("暂停", words), None);
        assert_eq!(closest_match(&"pause".repeat(1_000), words), None);
    }
}
