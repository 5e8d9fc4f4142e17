//! Turns the names that a figure gives, such as `the database`, into those on its lanes.

/// A figure's own names are made for sentences.
#[must_use]
pub fn without_article(name: &str) -> String {
    name.strip_prefix("the ").unwrap_or(name).to_owned()
}

/// The names for sentences about a text that already has the figure's names as its lanes show them.
#[must_use]
pub fn names_with_articles(names: &[(String, String)]) -> Vec<(String, String)> {
    names.iter().map(|(_, given)| (without_article(given), given.clone())).collect()
}
