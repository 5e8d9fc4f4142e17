//! The same text with all its times multiplied or divided. A timeline's clock counts milliseconds and ends after a day,
//! so near either limit there's no room for an example.

use crate::{
    time::Ms,
    timeline::{
        Parsed, PieceKind,
        words::{lex, unquoted},
    },
};

/// A text whose times are all between these has room enough.
const ROOMY: [Ms; 2] = [Ms(100), Ms(600_000)];

/// The versions of a plainly spelled text that leave more room, the closest first, each with its factor such as `÷ 10`. `own` is its own run, which knows the defaults.
pub(crate) fn scaled(text: &str, own: &Parsed) -> Vec<(String, String)> {
    let text = with_defaults(text, own);
    let times: Vec<_> = words(&text).filter_map(|it| it.1).filter(|it| *it > Ms::ZERO).collect();
    let longer =
        [(1_000, 1), (10, 1)].into_iter().filter(|_| times.iter().any(|it| *it < ROOMY[0]));
    let shorter = [(1, 10), (1, 100)].into_iter().filter(|_| times.iter().any(|it| *it > ROOMY[1]));
    let label = |(times, divisor)| {
        if divisor == 1 { format!("× {times}") } else { format!("÷ {divisor}") }
    };
    longer
        .chain(shorter)
        .filter_map(|factor| Some((multiplied(&text, factor)?, label(factor))))
        .collect()
}

/// `None` unless every time stays exact.
fn multiplied(text: &str, (times, divisor): (u32, u32)) -> Option<String> {
    let word = |(word, time): (&str, Option<Ms>)| {
        let Some(time) = time else { return Some(word.to_owned()) };
        let product = time.0.checked_mul(times).filter(|it| it % divisor == 0)?;
        let time = Some(Ms(product / divisor)).filter(|it| *it <= Ms::MAX)?;
        Some(format!("{}{time}", word.strip_suffix(unsigned(word))?))
    };
    words(text).map(word).collect()
}

/// Each piece of the text, with its value if it's a time.
fn words(text: &str) -> impl Iterator<Item = (&str, Option<Ms>)> {
    lex(text).into_iter().map(|piece| {
        let word = piece.span.of(text);
        (word, unsigned(word).parse().ok().filter(|_| piece.kind == PieceKind::Word))
    })
}

fn unsigned(word: &str) -> &str {
    word.trim_start_matches(['+', '-'])
}

/// The text with the leases and the step that it leaves out, since they have to change with the rest.
fn with_defaults(text: &str, own: &Parsed) -> String {
    let (mut all, mut needs_step) = (String::new(), own.text() == text);
    for line in text.split('\n') {
        let code = lex(line).into_iter().filter(|it| it.kind != PieceKind::Comment);
        let words = code.clone().filter(|it| it.kind != PieceKind::Space);
        let words: Vec<_> = words.map(|it| it.span.of(line)).collect();
        all.extend(code.map(|it| it.span.of(line)));
        needs_step &= words.first() != Some(&"step");
        if let ["lock", name, settings @ ..] = &words[..]
            && !settings.iter().any(|it| ["lease", "half"].contains(it))
            && let Some(lock) = own.timeline.cast.locks.iter().position(|it| it == unquoted(name))
        {
            all += &format!("  lease {}", own.timeline.locks[lock].lease.value);
        }
        all.push('\n');
    }
    all + if needs_step { "step 1s\n" } else { "" }
}
