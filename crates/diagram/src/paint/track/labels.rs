//! Fits the words below a track into one line. Every band gets its shortest word before any gets a longer one, because
//! a narrow band is often the answer to the figure's question.

use crate::layout::{TEXT, text_width};
use std::ops::Range;

/// The space between two words.
const GAP: f64 = 6.0;
/// How far beside its band the middle of a word may be. The first of these that leaves room for all words is used.
const REACHES: [f64; 4] = [0.0, 10.0, 20.0, 36.0];

/// A band that needs a word.
pub struct Wanted {
    pub left: f64,
    pub right: f64,
    /// The longest comes first.
    pub texts: Vec<String>,
    pub is_current: bool,
}

/// A word that has found room.
#[derive(Clone, Copy)]
pub struct Label<'a> {
    pub text: &'a str,
    /// Its middle.
    pub x: f64,
    /// The middle of its band, if the word isn't right below that band.
    pub points_to: Option<f64>,
}

type Labels<'a> = Vec<Option<Label<'a>>>;

/// The word of each band, if it has room between these x. The bands are in order from the left.
pub fn arrange(bands: &[Wanted], room: Range<f64>) -> Labels<'_> {
    // Where not all words fit, the current band's comes first, and last a word that a band to the left has, too.
    let mut order: Vec<usize> = (0..bands.len()).collect();
    order.sort_by_key(|&index| {
        let is_repeated =
            bands[..index].iter().any(|band| band.texts.last() == bands[index].texts.last());
        (!bands[index].is_current, is_repeated)
    });

    let mut labels = vec![None; bands.len()];
    for &index in &order {
        let shortest = bands[index].texts.last();
        labels = shortest
            .and_then(|text| with_text(&labels, index, text, bands, &room))
            .unwrap_or(labels);
    }
    for &index in &order {
        let longer = bands[index]
            .texts
            .iter()
            .filter_map(|text| with_text(&labels, index, text, bands, &room))
            .find(|longer| pointer_count(longer) <= pointer_count(&labels));
        labels = longer.unwrap_or(labels);
    }
    labels
}

fn pointer_count(labels: &Labels) -> usize {
    labels.iter().flatten().filter(|label| label.points_to.is_some()).count()
}

/// The same words with another text for one band, if they all fit.
fn with_text<'a>(
    labels: &Labels<'a>,
    index: usize,
    text: &'a str,
    bands: &[Wanted],
    room: &Range<f64>,
) -> Option<Labels<'a>> {
    let mut labels = labels.clone();
    labels[index] = Some(Label { text, x: 0.0, points_to: None });
    REACHES.into_iter().find_map(|reach| placed(labels.clone(), bands, room, reach))
}

/// Pushes all words as far right as they can go, and then lets each come back toward the middle of its band.
fn placed<'a>(
    mut labels: Labels<'a>,
    bands: &[Wanted],
    room: &Range<f64>,
    reach: f64,
) -> Option<Labels<'a>> {
    let mut free_until = room.end;
    for (label, band) in labels.iter_mut().zip(bands).rev() {
        let Some(label) = label else { continue };
        let half = text_width(label.text, TEXT) / 2.0;
        label.x = (band.right + reach).max(room.start + half).min(free_until - half);
        if label.x < (band.left - reach).min(room.end - half).max(room.start + half) {
            return None;
        }
        free_until = label.x - half - GAP;
    }

    let mut free_from = room.start;
    for (label, band) in labels.iter_mut().zip(bands) {
        let Some(label) = label else { continue };
        let half = text_width(label.text, TEXT) / 2.0;
        let middle = f64::midpoint(band.left, band.right);
        label.x = middle.max(free_from + half).min(label.x);
        label.points_to = (label.x < band.left || band.right < label.x).then_some(middle);
        free_from = label.x + half + GAP;
    }
    Some(labels)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_never_overlap_and_the_current_band_always_has_one() {
        for width in [1.0, 12.0, 30.0, 100.0] {
            let band = |index: u8| Wanted {
                left: f64::from(index) * width,
                right: f64::from(index + 1) * width,
                texts: vec!["write lost".to_owned(), "harm".to_owned()],
                is_current: index == 7,
            };
            let bands: Vec<Wanted> = (0..9).map(band).collect();
            let labels = arrange(&bands, 0.0..900.0);
            assert!(labels[7].is_some(), "{width}");

            let mut free_from = 0.0;
            for label in labels.iter().flatten() {
                let half = text_width(label.text, TEXT) / 2.0;
                assert!(free_from <= label.x - half, "{width}");
                free_from = label.x + half;
            }
        }
    }
}
