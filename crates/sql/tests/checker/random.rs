//! Damaged files get an answer or a mistake on one of their lines.

use crate::{COUPON, PAY, WITHDRAW, checked, says};
use fencelab::wording::Lang;
use fencelab_sql::Settings;
use proptest::{
    prelude::*,
    sample::{Index, select},
    test_runner::RngSeed,
};

const PIECES: [&str; 28] = [
    "",
    ";",
    "'",
    "\"",
    "`",
    "(",
    ")",
    ",",
    "\n",
    "\0",
    "--",
    "/*",
    "#{",
    "%(",
    ":",
    ":token",
    "：",
    "“",
    "é",
    "NULL",
    "BEGIN;",
    "COMMIT;",
    "FOR UPDATE",
    "\n-- result\n",
    "\n-- worker Z\n",
    "= -",
    "LIMIT 0",
    "RETURNING *",
];

proptest! {
    #![proptest_config(ProptestConfig { cases: 500, rng_seed: RngSeed::Fixed(45), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn damaged_files(
        file in select(vec![COUPON, PAY, WITHDRAW]),
        edits in prop::collection::vec((any::<Index>(), 0..2_usize, select(&PIECES[..])), 1..4),
    ) {
        let mut words: Vec<_> = file.split(' ').collect();
        for (place, removed, piece) in edits {
            let place = place.index(words.len());
            words.splice(place..place + removed, [piece]);
        }
        let text = words.join(" ");
        match checked(&text, None, Settings { faults: 1, states_max: 500, ..Settings::default() }) {
            Ok(report) => prop_assert!(says(&report).ends_with('.')),
            Err(mistake) => {
                prop_assert!((1..=text.split('\n').count()).contains(&(mistake.line as usize)));
                prop_assert!(!mistake.message(Lang::Zh).is_empty() && !mistake.help(Lang::Zh).is_empty());
            }
        }
    }
}
