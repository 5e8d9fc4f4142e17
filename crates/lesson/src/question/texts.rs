//! What the texts of a question are for.
//!
//! Each type with texts has a method `map`, which converts all of them and names each one's role. A new text field doesn't
//! compile until it's there. Translating, pairing two languages, filling in facts and the check all go through `map`.

/// What the build asks of a text.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TextRole {
    /// The author has to write it.
    Needed,
    /// An option's words, which are needed, and have to make sense without the other options.
    Answer,
    /// Says why. Leaving it out is bad style.
    Reason,
    /// The author may leave it out.
    Optional,
    /// Code, a name, or what the build has written. It gets no facts, and the quiz's check leaves it alone.
    Verbatim,
}

/// Converts what each name in a timeline is called.
pub(super) fn map_names<Text, New>(
    names: &[(String, Text)],
    convert: &mut impl FnMut(TextRole, &Text) -> New,
) -> Vec<(String, New)> {
    names.iter().map(|(name, text)| (name.clone(), convert(TextRole::Verbatim, text))).collect()
}
