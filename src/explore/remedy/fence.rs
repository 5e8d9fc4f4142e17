//! The two changes that make a fence: stores reject older tokens, and clients raise the watermark before they read.

use crate::{
    explore::findings::Subject,
    ids::{ClientId, StoreId},
    store::Policy,
    timeline::{
        Edit, Parsed, PieceKind,
        ast::{Action, ReadHow, Span, Statement},
        parse, set_policy,
        words::lex,
    },
};

/// Lets the stores that check nothing, or refuse equal tokens, refuse older ones only.
pub(super) fn check(parsed: &Parsed) -> (String, Vec<StoreId>) {
    let (mut text, mut stores) = (parsed.text().to_owned(), Vec::new());
    for (place, spec) in parsed.timeline.stores.iter().enumerate() {
        let store = StoreId(u32::try_from(place).unwrap_or(u32::MAX));
        let is_weaker = matches!(spec.policy.value, Policy::Any | Policy::Greater);
        let edit = is_weaker.then(|| set_policy(&parse(&text), store, Policy::GreaterOrEqual));
        if let Some(edit) = edit.flatten() {
            text = edit.apply(&text);
            stores.push(store);
        }
    }
    (text, stores)
}

/// Makes every client raise the watermark before it reads.
pub(super) fn raise(parsed: &Parsed) -> (String, Vec<ClientId>) {
    let (mut text, mut clients) = (parsed.text().to_owned(), Vec::new());
    let mut lines = Vec::new();
    let Some(subject) = Subject::new(parsed) else { return (text, clients) };
    let plain: Vec<_> = subject.text.split('\n').collect();
    for step in &subject.scenario.steps {
        if let Statement::Do(client, Action::Read { how: ReadHow::Plain, .. }) = step.statement {
            lines.push(step.line);
            if !clients.contains(&client) {
                clients.push(client);
            }
        }
    }
    lines.sort_unstable();
    lines.dedup();
    // From the end, so that the places of the others stay the same.
    for edit in lines
        .into_iter()
        .rev()
        .filter_map(|line| line_above(parsed, line, plain.get(line as usize)?))
    {
        text = edit.apply(&text);
    }
    (text, clients)
}

/// A line above this read that raises instead: at the same time or depth, and about the same row.
fn line_above(parsed: &Parsed, line: u32, plain: &str) -> Option<Edit> {
    let start = parsed.whole_line(line).start;
    let own = lex(plain)
        .into_iter()
        .take_while(|it| !matches!(it.kind, PieceKind::Arrow | PieceKind::Comment));
    let mut words: Vec<_> = own.map(|it| it.span.of(plain)).collect();
    *words.iter_mut().find(|it| **it == "read")? = "raise";
    Some(Edit {
        span: Span { start, end: start },
        text: [words.concat().trim_end(), "\n"].concat(),
    })
}
