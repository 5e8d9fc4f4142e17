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
        || values.iter().any(|value| is_quoted(name, value))
}

fn is_quoted(name: &str, value: &str) -> bool {
    name.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')) == Some(value)
}

/// Replaces names. A value, task or key keeps its name if a lock, client, store or row has that, too. A name in quotes
/// stands for the value alone.
pub fn rename(cast: &mut Cast, names: &[(String, String)]) {
    let Cast { locks, clients, stores, rows, values, tasks, keys, .. } = cast;
    let mut used = Vec::new();
    for name in [locks, clients, stores, rows].into_iter().flatten() {
        if let Some((old, new)) = names.iter().find(|(old, _)| old == name) {
            used.push(old);
            name.clone_from(new);
        }
    }
    for value in values.iter_mut() {
        if let Some((_, new)) = names.iter().find(|(old, _)| is_quoted(old, value)) {
            value.clone_from(new);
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
    fn a_name_in_quotes_renames_only_the_value() {
        let mut cast = fencelab::timeline::parse("store S\nA write \"A\"").timeline.cast;
        assert!(has_name(&cast, "\"A\"") && !has_name(&cast, "\"S\""));
        rename(&mut cast, &[("\"A\"".into(), "price 90".into())]);
        assert_eq!((cast.clients, cast.values), (vec!["A".into()], vec!["price 90".into()]));
    }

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
