//! What "Copy the code" hands out: the code and its helpers, below a comment on what was checked and what it assumes.

use super::{
    data::LevelData,
    state::compares_tokens,
    words::{self, words},
};
use fencelab_lesson::level::{Language, Listing, Version};

pub fn text(data: &LevelData, version: &Version, listing: &Listing) -> String {
    let sign = match listing.language {
        Language::Python => "#",
        Language::Java => "//",
    };
    let mut sentences = checked(data, listing);
    sentences.extend(assumed(data, version, listing));
    let mut text = String::new();
    // An author's text may have several lines, and each has to be a comment.
    for line in sentences.iter().flat_map(|sentence| sentence.trim().split(['\n', '\r'])) {
        text += &format!("{sign} {line}\n");
    }
    text.push('\n');
    if !listing.helpers.is_empty() {
        text += &format!("{}\n\n", listing.helpers);
    }
    text + &listing.code
}

fn checked(data: &LevelData, listing: &Listing) -> Vec<String> {
    let LevelData { lang, level, .. } = data;
    let title = level.title.in_lang(*lang);
    let condition = level.condition(*lang);
    let must = level.must.in_lang(*lang);
    let mut lines = vec![words::from_level(title, *lang)];
    lines.extend(data.home.as_ref().map(|home| format!("{home}levels/{}/", level.id)));
    lines.push(words::checked_as_long_as(&condition, must, *lang));
    let source = &listing.source;
    if !source.is_empty() {
        lines.push(words::read_against(source, *lang));
    } else if data.is_run && listing.language == Language::Python {
        lines.push(words(*lang).is_run.to_owned());
    }
    lines
}

fn assumed(data: &LevelData, version: &Version, listing: &Listing) -> Vec<String> {
    let LevelData { lang, level, .. } = data;
    let mut items = vec![words(*lang).assumes_autocommit];
    if level.game(version).as_ref().is_some_and(compares_tokens) {
        items.push(words(*lang).assumes_token_counter);
    }
    items.extend(listing.notes.iter().map(|note| note.in_lang(*lang)));
    items.iter().map(|item| format!("- {item}")).collect()
}
