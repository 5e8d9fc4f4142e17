//! The words below a slider's track.

use crate::controls::Band;
use fencelab::{
    pick, say,
    verdict::{Impact, Outcome},
    wording::{self, Lang},
};

/// An outcome on the track. Colour mustn't be the only sign of a narrow band.
pub fn outcome(band: Band, lang: Lang) -> Vec<String> {
    let outcome = band.outcome;
    let shorter = match (outcome, outcome.impact()) {
        (Outcome::LetIn { .. }, _) => Some(say!(lang, zh: "迟到", en: "late")),
        (Outcome::LateRefused { .. } | Outcome::CopyRefused { .. }, _) => {
            Some(say!(lang, zh: "被拒绝", en: "rejected"))
        }
        (Outcome::GaveUp { .. }, _) => Some(say!(lang, zh: "放弃写入", en: "skipped")),
        (_, Impact::Risk) => Some(say!(lang, zh: "危险", en: "risky")),
        (_, Impact::Harm) => Some(say!(lang, zh: "出错", en: "harm")),
        _ => None,
    };
    let words = match outcome {
        // In a story without writes, "no writes" would seem to be caused by the drag.
        Outcome::NoWrites => wording::outcome_in_short(Outcome::InOrder, lang),
        Outcome::LetIn { .. } if lang == Lang::Zh => "没锁也写入",
        Outcome::JobTwice { at_once: true, .. } => pick!(lang, zh: "同时执行", en: "jobs overlap"),
        _ => wording::outcome_in_short(outcome, lang),
    };
    [words.to_owned()].into_iter().chain(shorter).collect()
}

/// The only outcome on a track, with the longest text first.
pub fn constant_outcome(only: Band, lang: Lang) -> Vec<String> {
    let words = outcome(only, lang).into_iter();
    let named = words.map(|word| say!(lang, zh: "结果不变：{word}", en: "stays the same: {word}"));
    named.chain([say!(lang, zh: "结果不变", en: "stays the same")]).collect()
}
