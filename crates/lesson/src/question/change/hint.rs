//! Says where to look when a question about changing a timeline doesn't work out.

use super::exercise::Change;
use crate::timeline::lines::differing;

/// The place at which the lesson's solution differs from the question's timeline.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Hint {
    /// The line that changes. If a line has to be added, its first words.
    pub line: String,
    /// The part of the line that changes, often a number. It's empty if a line has to be added.
    pub part: String,
}

impl<Text> Change<Text> {
    /// A hint at the solution.
    pub fn hint(&self) -> Hint {
        let [gone, added] = differing(&self.timeline, &self.solution);
        let before = gone.first().map_or("", |line| &line.text);
        let after = added.first().map_or("", |line| &line.text);
        if before.is_empty() {
            // Who does what, without the time.
            let words: Vec<&str> = after.split(' ').skip(1).take(2).collect();
            return Hint { line: words.join(" "), part: String::new() };
        }
        let mut after = after.split(' ');
        let part = before.split(' ').find(|word| after.next() != Some(word));
        // The whole line, if it goes or gets longer.
        let part = part.filter(|_| !added.is_empty()).unwrap_or(before);
        Hint { line: before.to_owned(), part: part.to_owned() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_hint_shows_where_the_solution_differs() {
        let hint = |timeline: &str, solution: &str| {
            let change: Change = Change {
                timeline: timeline.to_owned(),
                solution: solution.to_owned(),
                ..Change::default()
            };
            let Hint { line, part } = change.hint();
            [line, part]
        };
        let start = "lock L\n1s  A pause 12s\n5s  A read\n";
        let longer = start.replace("12s", "30s");
        assert_eq!(hint(start, &longer), ["1s A pause 12s", "12s"]);
        assert_eq!(hint(start, &start.replace("read", "read fenced")), ["5s A read"; 2]);
        assert_eq!(hint(start, "lock L\n5s  A read\n"), ["1s A pause 12s"; 2]);
        assert_eq!(hint(start, &format!("{start}9s B acquire -> granted")), ["B acquire", ""]);
    }
}
