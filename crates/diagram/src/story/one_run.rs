//! Marks a text that is one run of a program, which a figure may only play.

use fencelab::wording::Lang;

/// The lab puts this line above a shared run of a program that has an `if`. With another check or another pause, a worker
/// might take the other branch, which the run doesn't have. So a figure that changed the run would tell a false story.
#[must_use]
pub fn one_run_comment(lang: Lang) -> &'static str {
    match lang {
        Lang::Zh => "# 这是程序的一次运行，只供播放。请保留这一行，它会关掉滑块",
        Lang::En => {
            "# One run of a program, for playing only. Keep this line: it turns off the slider"
        }
    }
}

/// Whether a figure may only play this text.
pub fn is_one_run(text: &str) -> bool {
    // Only the first clause counts, so that shared texts outlive a change of the rest.
    let clauses = Lang::ALL.map(|lang| one_run_comment(lang).split_inclusive([',', '，']).next());
    clauses.into_iter().flatten().any(|clause| text.trim_start().starts_with(clause))
}
