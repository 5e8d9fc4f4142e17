//! Tests how `allow` lines are read, in timelines and in programs.

use fencelab::{
    program::{self, Document},
    timeline::{self, Timeline, ast::Harm, format, parse},
    wording::Lang,
};

const WORKERS: &str = "lock L\nworker A, B:\n  acquire\n  work 5s\n";

fn harms(timeline: &Timeline) -> Vec<Harm> {
    timeline.allowed.iter().map(|allowance| allowance.harm).collect()
}

#[test]
fn each_harm_can_be_allowed() {
    for harm in Harm::ALL {
        let parsed = parse(&format!("allow {harm}"));
        assert_eq!(parsed.diagnostics, []);
        assert_eq!(harms(&parsed.timeline), [harm]);
    }
}

#[test]
fn an_allow_line_has_a_place_and_no_time() {
    let text = format("lock L\n10s A acquire\n  Allow  Job-Ran-Twice # why\n");
    assert_eq!(text, "lock L\n10s  A acquire\nallow job-ran-twice  # why\n");
    let allowance = parse(&text).timeline.allowed[0];
    assert_eq!((allowance.line, allowance.span.of(&text)), (2, "allow job-ran-twice"));
}

#[test]
fn a_program_hands_its_allow_lines_on() {
    let parsed = program::parse(&format!("allow starved\n{WORKERS}ALLOW job-ran-twice\n"));
    assert_eq!(parsed.diagnostics, []);
    let program = parsed.program().expect("it has no errors");
    let in_turn = parse(&program.in_turn());
    for text in [parsed.scene(), program.statements(), &in_turn] {
        assert_eq!(harms(&text.timeline), [Harm::Starved, Harm::JobRanTwice]);
    }
}

#[test]
fn allow_is_still_a_name() {
    for text in [
        "lock L\nallow acquire\n1s allow: pause 2s\nallow resumes\nallow deadlock",
        "lock L\nclient allow\nallow acquire\nallow deadlock",
        "lock allow\nA acquire allow\nallow revoke\nallow deadlock",
        "store allow\nA write +1 to allow\nalways allow > -1\nallow deadlock",
        "lock L\nworker allow, deny:\n  acquire\nallow deadlock",
    ] {
        let document = Document::parse(text);
        assert_eq!(document.diagnostics(), [], "{text}");
        assert_eq!(harms(&document.parsed().timeline), [Harm::Deadlock], "{text}");
    }
}

#[test]
fn a_wrong_line_gets_one_error_and_a_fix_if_its_meaning_is_clear() {
    let table = [
        ("allow", "unknown-harm", None),
        ("allow everything", "unknown-harm", None),
        ("allow job-run-twice", "unknown-harm", Some("allow job-ran-twice")),
        ("allow job ran twice", "unknown-harm", Some("allow job-ran-twice")),
        ("allow oversolt deadlock", "unknown-harm", None),
        ("allow tokens-regressed", "allowed-cause", None),
        ("allow token-regressed", "allowed-cause", None),
        ("allow two-believe-they-hold oversold", "allowed-cause", None),
        ("allow oversold deadlock", "several-harms", None),
        ("allow oversold, deadlock", "several-harms", None),
        ("allow oversold and tokens-regressed", "several-harms", None),
        ("allow: oversold", "leftover", Some("allow oversold")),
    ];
    for start in [WORKERS, "lock L\n0s A acquire\n"] {
        for (line, code, fixed) in table {
            let text = format!("{start}{line}");
            let errors = Document::parse(&text).diagnostics().to_vec();
            assert_eq!(errors.len(), 1, "{text}");
            let error = &errors[0];
            assert_eq!(error.code().as_text(), code, "{text}");
            assert_ne!(error.message(Lang::Zh), error.message(Lang::En));
            let repaired = error.fix.as_ref().map(|fix| fix.apply(&text));
            assert_eq!(repaired, fixed.map(|line| format!("{start}{line}")), "{text}");
        }
    }
}

#[test]
fn a_misspelt_or_timed_allow_is_repaired() {
    for (start, line) in [
        (WORKERS, "alow oversold"),
        ("lock L\n", "alow oversold"),
        ("lock L\n", "3s allow oversold"),
    ] {
        let text = format!("{start}{line}");
        let fix = Document::parse(&text).diagnostics()[0].fix.clone().expect(line);
        assert_eq!(fix.apply(&text), format!("{start}allow oversold"));
    }
}

#[test]
fn the_keyword_and_the_harms_are_completed() {
    for (begun, word) in [("all", "allow"), ("allow dead", "deadlock")] {
        let text = format!("lock L\n{begun}");
        let completion = timeline::complete(&text, text.len().try_into().expect("it's short"));
        assert_eq!(completion.expect(begun).words, [word]);

        let text = format!("{WORKERS}{begun}");
        let completion = program::complete(&text, text.len().try_into().expect("it's short"));
        assert_eq!(completion.expect(begun).words, [word]);
    }
}

#[test]
fn one_run_ignores_what_is_allowed() {
    let text = "lock L\n0s A acquire\n0s A work 20s\n11s B acquire\n11s B work 5s\n";
    let allowed = parse(&format!("{text}allow job-ran-twice"));
    assert_eq!(fencelab::run(&allowed.timeline), fencelab::run(&parse(text).timeline));
}
