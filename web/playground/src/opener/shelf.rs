//! The examples, as the site lists them in `lab/examples.json`.

use crate::ui::props::read;
pub use fencelab_lesson::record::key::LabPage;
use serde::{Deserialize, Serialize};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::Response;

/// The relative address of one page of the lab from another.
pub fn way(from: LabPage, to: LabPage) -> &'static str {
    match (from, to) {
        (LabPage::Timeline, LabPage::Sql) => "sql/",
        (LabPage::Sql, LabPage::Timeline) => "../",
        (LabPage::Timeline, LabPage::Timeline) | (LabPage::Sql, LabPage::Sql) => "",
    }
}

/// Things of one kind that can be opened.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ShelfSection {
    /// An address with this anchor opens the list here.
    pub id: String,
    /// Its heading.
    pub title: String,
    /// What its entries have in common. May be empty.
    pub note: String,
    /// Whether it shows only its heading at first.
    pub is_folded: bool,
    /// What it lists.
    pub entries: Vec<ShelfEntry>,
}

/// Something to open.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ShelfEntry {
    /// The page that opens it.
    pub page: LabPage,
    /// The anchor that opens it there, without its `#`: `start=blank`.
    pub anchor: String,
    /// What its link says.
    pub title: String,
    /// A sentence about it.
    pub note: String,
    /// Other words that find it.
    pub also: String,
    /// What the editor gets.
    pub text: String,
}

impl ShelfEntry {
    /// Whether it has each word of a search.
    pub(super) fn matches(&self, search: &str) -> bool {
        let words = format!("{} {} {}", self.title, self.note, self.also).to_lowercase();
        search.to_lowercase().split_whitespace().all(|word| words.contains(word))
    }
}

pub async fn fetch(page: LabPage) -> Result<Vec<ShelfSection>, JsValue> {
    let window = web_sys::window().ok_or(JsValue::NULL)?;
    let address = format!("{}examples.json", way(page, LabPage::Timeline));
    let response: Response = JsFuture::from(window.fetch_with_str(&address)).await?.dyn_into()?;
    Ok(read(&JsFuture::from(response.json()?).await?)?)
}
