//! Other names for what a timeline has, so that one text tells a concrete story in each language.

use fencelab::ids::Cast;

/// Whether something in the timeline has this name.
#[must_use]
pub fn has_name(cast: &Cast, name: &str) -> bool {
    let Cast { locks, clients, stores, rows, values, tasks, keys, .. } = cast;
    [locks, clients, stores, rows, values, tasks, keys]
        .into_iter()
        .flatten()
        .any(|known| known == name)
}

/// Replaces names. A value, task or key keeps its name if a lock, client, store or row has that, too.
pub fn rename(cast: &mut Cast, names: &[(String, String)]) {
    let Cast { locks, clients, stores, rows, values, tasks, keys, .. } = cast;
    let mut used = Vec::new();
    for name in [locks, clients, stores, rows].into_iter().flatten() {
        if let Some((old, new)) = names.iter().find(|(old, _)| old == name) {
            used.push(old);
            name.clone_from(new);
        }
    }
    for name in [values, tasks, keys].into_iter().flatten() {
        if let Some((_, new)) = names.iter().find(|(old, _)| old == name && !used.contains(&old)) {
            name.clone_from(new);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_that_is_named_after_its_writer_keeps_its_name() {
        let mut cast =
            fencelab::timeline::parse("store S\nA write \"A\"\nA write \"price 9\"").timeline.cast;
        let names =
            [("A", "进程A"), ("price 9", "价格9")].map(|(old, new)| (old.into(), new.into()));
        rename(&mut cast, &names);
        assert_eq!(
            (cast.clients, cast.values),
            (vec!["进程A".into()], vec!["A".into(), "价格9".into()])
        );
    }
}
