//! Captions become steps, and a hidden verdict takes them and all results out of a picture.

use crate::{
    controls::{Act, Figure, Gesture, element_setup, steps},
    paint::drawing,
    story::Story,
    svg::{Poster, Theme, markup, stand_alone},
};
use fencelab::{sim::EventKind, time::Ms, wording::Lang};
use roxmltree::{Document, Node};
use std::{assert_matches, rc::Rc};

const LATE: &str = "lock L\nstore S\n0s A acquire  caption \"gets\"\n1s A pause 15s  caption \"stops\"\n\
    2s A write \"a\"  caption \"late\"\nlease expires  caption \"ends\"\n12s B acquire\n\
    13s B write \"b\" delay 1s  caption \"sends\"";

fn told(text: &str) -> Vec<String> {
    let story = Story::with_names(text, &[]);
    let steps = story.captions.events.iter().zip(&story.captions.texts);
    steps.map(|(id, text)| format!("{} {text}", story.run.events[id.index()].at)).collect()
}

fn poster(verdict: Option<&str>) -> Poster {
    let attribute = |name: &str| verdict.filter(|_| name == "verdict").map(str::to_owned);
    let setup = element_setup(LATE, &attribute, Lang::En).expect("it has no mistake");
    Poster::new(LATE, setup, Lang::En, 720)
}

#[test]
fn steps_come_in_the_order_of_their_events_and_an_instant_write_has_its_answer() {
    assert_eq!(told(LATE), ["0s gets", "1s stops", "10s ends", "13s sends", "16s late"]);
    let story = Story::with_names(LATE, &[]);
    let last = &story.run.events[story.captions.events[4].index()];
    assert_matches!(last.kind, EventKind::WriteAccepted { .. });
}

#[test]
fn a_line_that_does_nothing_keeps_its_caption() {
    let text = "lock L\n0s A acquire  caption \"One.\"\n1s A resumes  caption \"Two.\"";
    assert!(told(text).concat().contains("Two."));
}

#[test]
fn a_drag_keeps_the_captions_and_outdates_the_steps_that_it_changes() {
    let setup = element_setup(LATE, &|_| None, Lang::En).expect("it has no mistake");
    let figure = Rc::new(Figure::new(LATE, Rc::new(setup)));
    let dragged = figure.reduce(Act::Grip(Gesture::Set(Ms(3_000))));
    assert_eq!(dragged.text(), LATE.replace("15s", "3s"));
    assert_eq!(steps::true_count(&dragged), 2);
}

#[test]
fn a_file_lists_the_captions_and_numbers_their_events() {
    let svg = markup(&drawing(LATE, Lang::En, 720, false));
    assert_eq!(svg.matches("data-lit").count(), 5);
    let file = stand_alone(&svg, "", Theme::Light).expect("it's well-formed");
    for text in [">5.<", ">late<", ">5<"] {
        assert!(file.contains(text), "{text}: {file}");
    }
}

#[test]
fn a_hidden_verdict_leaves_no_result_and_no_caption_in_a_poster() {
    let shown = poster(None);
    let hidden = poster(Some("Hidden"));
    assert_eq!((shown.captions.len(), hidden.captions.len()), (5, 0));
    for part in ["is lost", "<title", "fl-band", "fl-value", "data-lit"] {
        assert!(shown.svg.contains(part) && !hidden.svg.contains(part), "{part}");
    }
}

#[test]
fn an_expect_line_gives_the_arrival_of_a_delayed_write_its_caption() {
    let story = "lock L\nstore S\n0s A acquire\n2s A write \"old\" delay 20s  caption \"sent\"\n\
                 13s B acquire\n15s B write \"new\"\n";
    for expect in ["expect S = \"old\" at 22s", "expect S = \"old\""] {
        let story = Story::with_names(&format!("{story}{expect}  caption \"arrives\""), &[]);
        assert_eq!(story.captions.texts, ["sent", "arrives"]);
        let arrival = story.run.event(story.captions.events[1]).expect("it happens");
        assert_eq!(arrival.at.to_string(), "22s");
    }
}

/// The left, top, right and bottom edge of each box within the elements of this class.
fn boxes(svg: &Document, class: &str) -> Vec<[f64; 4]> {
    let has_class = |node: &Node| node.attribute("class").is_some_and(|all| all.contains(class));
    let rects = svg.descendants().filter(has_class).flat_map(|group| group.descendants());
    let edges = |rect: Node| {
        let number = |name| rect.attribute(name).and_then(|value| value.parse::<f64>().ok());
        let [x, y, width, height] =
            ["x", "y", "width", "height"].map(|name| number(name).expect("it's a number"));
        [x, y, x + width, y + height]
    };
    rects.filter(|node| node.has_tag_name("rect")).map(edges).collect()
}

#[test]
fn a_step_number_keeps_clear_of_a_note() {
    let text =
        LATE.replace("pause 15s", "pause 15s  note \"stop-the-world GC pause, for a long time\"");
    for width in (360..=960).step_by(40) {
        let svg = markup(&drawing(&text, Lang::En, width, false));
        let svg = Document::parse(&svg).expect("it's well-formed");
        let (numbers, notes) = (boxes(&svg, "fl-case-numbers"), boxes(&svg, "fl-svg-note"));
        assert_eq!((numbers.len(), notes.len()), (5, 1));

        let [note_left, note_top, note_right, note_bottom] = notes[0];
        for [left, top, right, bottom] in numbers {
            let is_beside = right <= note_left || left >= note_right;
            assert!(is_beside || bottom <= note_top || top >= note_bottom, "at {width} pixels");
        }
    }
}
