//! Any text is read as an SQL exercise and as an answer, and checked.

#![no_main]

use fencelab::wording::Lang;
use fencelab_sql::{Exercise, Script, Settings, Sqlite, check, wording};
use libfuzzer_sys::fuzz_target;

fuzz_target!(|text: &str| {
    let answer = Script::parse(text);
    let settings = Settings { faults: 1, states_max: 100, ..Settings::default() };
    let checked = Exercise::parse(text).and_then(|exercise| {
        assert_eq!(answer.as_ref(), Ok(&exercise.script));
        check(&mut Sqlite::new()?, &exercise, None, settings)
    });
    match checked {
        Ok(report) => assert!(!wording::answer(&report, Lang::Zh).is_empty()),
        Err(mistake) => {
            assert!((1..=text.split(['\n', '\r']).count()).contains(&(mistake.line as usize)));
            assert!(!mistake.message(Lang::Zh).is_empty() && !mistake.help(Lang::En).is_empty());
        }
    }
});
