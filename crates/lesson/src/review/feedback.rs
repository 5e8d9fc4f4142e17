//! What a page shows after an answer, besides the question's own words. The questions of a quiz share it.

use serde::{Deserialize, Serialize};

/// A belief in one language.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct BeliefView {
    /// The belief, as a believer would put it.
    pub belief: String,
    /// Why it's wrong, for an option without feedback of its own. It may be empty.
    pub answer: String,
    /// What to do instead. It may be empty.
    pub fix: String,
    /// The name of the figure in which it fails.
    pub figure: Option<String>,
    /// The section that explains it, if the site has that.
    pub section: Option<Section>,
}

/// A section of some page.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Section {
    /// Below the root of a language.
    pub address: String,
    /// Its heading, or the page's title.
    pub title: String,
    /// About how long it takes, with its figures.
    pub seconds: usize,
}

/// A topic as the review page lists it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct ListedTopic {
    /// What its questions are about, in words that blame nobody.
    pub name: String,
    /// The page that teaches it, if any does.
    pub page: Option<Section>,
}

/// A figure of the site.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct FigureView {
    /// What it draws.
    #[serde(flatten)]
    pub data: FigureData,
    /// Whether something goes wrong in it, as it opens.
    pub fails: bool,
}

/// The JSON that a figure's island reads.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FigureData {
    /// Lanes over time.
    Timeline(String),
    /// The statements of two connections.
    Connections(String),
}
