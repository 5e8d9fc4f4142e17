//! What a page shows after an answer, besides the question's own words. The questions of a quiz share it.

/// A belief in one language.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct BeliefView {
    /// The belief, as a believer would put it.
    pub belief: String,
    /// Why it's wrong, for an option without feedback of its own. It may be empty.
    pub answer: String,
    /// The name of the figure in which it fails.
    pub figure: Option<String>,
    /// The section that explains it, if the site has that.
    pub section: Option<Section>,
}

/// A section of some page.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Section {
    /// Below the root of a language.
    pub address: String,
    /// Its heading, or the page's title.
    pub title: String,
}

/// A figure of the site, as the JSON that its island reads.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "kebab-case"))]
pub enum FigureView {
    /// Lanes over time.
    Timeline(String),
    /// The statements of two connections.
    Connections(String),
}
