//! Finds what is meant about the nodes of a lock, as in Redlock.

use super::{
    fix::Repair,
    typed::{TypedLine, TypedWord, before_arrow, end_of, span_of},
};
use crate::timeline::{
    grammar::{Code, Habit, NameKind, Parsed, Problem},
    words::{Edit, PieceKind, Span, spell_name},
};

const NODES: [&str; 4] = ["node", "instance", "server", "master"];

pub(super) fn repair_nodes(parsed: &Parsed, lines: &[TypedLine]) -> Vec<Repair> {
    let unreadable = lines.iter().filter(|line| line.error.is_some());
    let headers = unreadable.clone().filter_map(|line| node_count(parsed, line));
    let mut all: Vec<Repair> = headers.collect();
    let has_count = !all.is_empty();
    for line in unreadable {
        let repair = several_nodes(parsed, line).or_else(|| without_lock(parsed, line, has_count));
        all.extend(repair.or_else(|| chosen_by_client(parsed, line)));
    }
    all
}

fn node_list(parsed: &Parsed, span: Span) -> Problem {
    Habit::NodeList { word: span.of(parsed.text()).into() }.into()
}

/// `lock L 5 nodes`, `lock L nodes 5`, `lock A, B, C`
fn node_count(parsed: &Parsed, line: &TypedLine) -> Option<Repair> {
    let [keyword, rest @ ..] = &line.words[..] else { return None };
    if keyword.text != "lock" {
        return None;
    }

    let commas = rest.iter().skip(1).step_by(2).take_while(|word| word.kind == PieceKind::Comma);
    let listed = 1 + commas.count();
    if let Some(names) = rest.get(..2 * listed - 1).filter(|_| listed > 2) {
        let span = span_of(names);
        let meant = format!("{listed} nodes");
        return Some(Repair::replacing(node_list(parsed, span), span, format!("L  on {meant}")));
    }

    let error = line.error.filter(|error| error.code() == Code::UnknownSetting)?;
    let start =
        rest.iter().position(|word| word.span.end > error.span.start).filter(|at| *at > 0)?;
    let start = start - usize::from(rest[start - 1].is_number() && rest[start].is_any(&NODES));
    let (length, count) = match &rest[start..] {
        [with, count, nodes, ..]
            if with.is_plain() && count.is_number() && nodes.is_any(&NODES) =>
        {
            (3, count)
        }
        [count, nodes, ..] if count.is_number() && nodes.is_any(&NODES) => (2, count),
        [nodes, count, ..] if nodes.is_any(&NODES) && count.is_number() => (2, count),
        [nodes, _, count, ..] if nodes.is_any(&NODES) && count.is_number() => (3, count),
        _ => return None,
    };

    let span = span_of(&rest[start..start + length]);
    let meant = format!("{} nodes", count.text);
    let on = if rest[start - 1].spells("on") { "" } else { "on " };
    Some(Repair::replacing(node_list(parsed, span), span, format!("{on}{meant}")))
}

/// The name of the lock that is on nodes, if there's just one. With `has_count`, a repair makes it so.
fn lock_on_nodes(parsed: &Parsed, has_count: bool) -> Option<String> {
    let locks = parsed.timeline.cast.locks.iter().zip(&parsed.timeline.locks);
    let found: Vec<_> = locks.filter(|(_, spec)| has_count || spec.nodes > 0).collect();
    let [(name, _)] = found[..] else { return None };
    Some(spell_name(name))
}

/// `3s node 3 crash 1s`
fn without_lock(parsed: &Parsed, line: &TypedLine, has_count: bool) -> Option<Repair> {
    let [node, number, fault, ..] = &line.words[..] else { return None };
    if !node.spells("node") || !number.is_number() || !fault.is_any(&["crash", "clock"]) {
        return None;
    }
    let text = format!("{} node", lock_on_nodes(parsed, has_count)?);
    Some(Repair::replacing(Problem::MissingName { kind: NameKind::Lock }, node.span, text))
}

/// `L nodes 4, 5 crash 1s` takes a line for each node.
fn several_nodes(parsed: &Parsed, line: &TypedLine) -> Option<Repair> {
    let [lock, nodes, rest @ ..] = &line.words[..] else { return None };
    let fault = rest.iter().position(|word| word.is_any(&["crash", "clock"]))?;
    let list = span_of(&rest[..fault]);
    let numbers = list.of(parsed.text()).split(|c: char| !c.is_ascii_digit());
    let numbers: Vec<&str> = numbers.filter(|number| !number.is_empty()).collect();
    let is_range = list.of(parsed.text()).contains(['-', '.']);
    if !nodes.spells("node") || numbers.len() < 2 || is_range {
        return None;
    }

    let fault = span_of(&rest[fault..]).of(parsed.text());
    let further =
        numbers[1..].iter().map(|node| format!("\n+0s {} node {node} {fault}", lock.text));
    let span = nodes.span.to(list);
    let edits = vec![
        Edit { span, text: format!("node {}", numbers[0]) },
        Edit { span: end_of(&line.words), text: further.collect() },
    ];
    Some(Repair { problem: node_list(parsed, span), span, edits })
}

/// `A acquire nodes 1, 2, 3` has no fix: the faults that it takes depend on the story.
fn chosen_by_client(parsed: &Parsed, line: &TypedLine) -> Option<Repair> {
    let action = line.words.iter().position(|word| word.spells("acquire"))?;
    let rest = before_arrow(&line.words[action + 1..]);
    let has_nodes = rest.iter().any(|word| word.spells("node")) && rest.iter().any(is_node_list);
    let span = span_of(rest);
    has_nodes.then(|| Repair { problem: node_list(parsed, span), span, edits: Vec::new() })
}

fn is_node_list(word: &TypedWord) -> bool {
    word.kind == PieceKind::Comma || word.text.starts_with(|c: char| c.is_ascii_digit())
}
