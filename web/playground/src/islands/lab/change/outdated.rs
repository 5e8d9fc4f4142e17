//! An example expects its accident. Once the reader has fixed that, its `expect` lines would look like a failure.

use fencelab::{
    run,
    timeline::{Parsed, parse},
};

/// The fixed text, with `#` before each `expect` line that it misses. If the text missed any before the fix, they're the
/// reader's goals, and all stay.
pub fn without_old_expectations(before: &Parsed, fixed: String) -> String {
    let after = parse(&fixed);
    let had_met_all = run(&before.timeline).expectations.iter().all(|checked| checked.passed);
    if !after.is_readable() || !had_met_all {
        return fixed;
    }
    let results = run(&after.timeline).expectations;
    let is_missed =
        |line: u32| results.iter().any(|checked| checked.line == line && !checked.passed);
    let mut text = fixed;
    for expect in after.timeline.expects.iter().rev().filter(|expect| is_missed(expect.number)) {
        text.insert_str(after.whole_line(expect.number).start as usize, "# ");
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fix_turns_the_expected_accident_into_a_comment() {
        let story = "lock L\nstore S accepts any\n0s A acquire\n11s B acquire\n12s B write \"b\"\n13s A write \"a\"\n\
                     expect B accepted\nexpect S = \"a\"\n";
        let fixed = story.replace("any", "token >= seen");
        let expected = fixed.replace("expect S", "# expect S");
        assert_eq!(without_old_expectations(&parse(story), fixed.clone()), expected);
        let with_goal = parse(&format!("{story}expect A rejected\n"));
        assert_eq!(without_old_expectations(&with_goal, fixed.clone()), fixed);
    }
}
