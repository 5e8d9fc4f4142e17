//! Tests that even huge timelines draw a bounded number of elements, and that readers are told what is missing.
#![cfg(feature = "ssr")]

#[path = "../../../tests/support/heavy.rs"]
mod heavy;
#[path = "support/island.rs"]
mod island;

use fencelab::wording::Lang;
use fencelab_diagram::{paint, svg::markup};

/// A browser draws this many elements in a third of a second.
const ELEMENTS_MAX: usize = 30_000;

fn draw(text: &str) -> String {
    markup(&paint::drawing(text, Lang::En, 720, true))
}

#[test]
fn twice_as_long_a_text_is_not_twice_as_much_to_draw() {
    let elements = |size| {
        let texts = heavy::texts(size).into_iter();
        texts.map(|(name, text)| (name, island::elements(&island::opened(&text, Lang::En))))
    };
    for ((name, short), (_, long)) in elements(2_500).zip(elements(5_000)) {
        assert!(long < ELEMENTS_MAX, "{name}: {long} elements");
        // Only the blocks of lines and the number of labels that fit grow with the text.
        assert!(long < short + short / 4, "{name}: {short} elements, then {long}");
    }
}

#[test]
fn a_picture_of_which_only_a_part_is_drawn_says_so() {
    let restores = |count| format!("lock L\n{}", "0s L restore\n0s A acquire\n".repeat(count));
    for (lang, part) in [(Lang::En, "this is only a part"), (Lang::Zh, "只显示一部分")] {
        let is_told = |count| {
            let html = island::opened(&restores(count), lang);
            let picture = html.split("fl-lab-sheet").next().unwrap_or_default();
            picture.contains(part)
        };
        assert!(is_told(5_000) && !is_told(10));
    }
}

#[test]
fn leases_that_lie_upon_each_other_are_drawn_once() {
    let drawn = |count| {
        let svg = draw(&format!("lock L\n{}", "0s L restore\n0s A acquire\n".repeat(count)));
        svg.matches("fl-held").count()
    };
    // One for those that ended at once, and the last one.
    assert_eq!((drawn(3), drawn(300)), (2, 2));
}

#[test]
fn a_drawing_is_whole_up_to_thousands_of_events() {
    let writes = |count: usize| {
        let lines: String = (0..count).map(|n| format!("{n}s A write \"<{n}>\"\n")).collect();
        draw(&format!("lock L\nstore S\n{lines}"))
    };
    let whole = writes(900);
    assert!(whole.contains("&lt;0&gt;") && whole.contains("&lt;899&gt;"));
    assert!(!whole.contains("this is only a part"));
    // The diagram of a longer timeline is cut off.
    let part = writes(9_000);
    assert!(part.contains("&lt;900&gt;") && !part.contains("&lt;1100&gt;"));
    assert!(part.contains("this is only a part") && island::elements(&part) < 2 * ELEMENTS_MAX);
}
