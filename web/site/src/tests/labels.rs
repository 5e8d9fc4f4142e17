//! No line crosses a label, in the course's figures and in the pictures of the manual's quizzes.

use crate::{Author, content::book::Book};
use fencelab::wording::Lang;
use fencelab_diagram::{
    controls::{Act, Figure, Setup, steps},
    layout::{FigureAxis, TEXT, text_width},
    paint::{
        Grip,
        scene::{self, Scene},
        shape::{Shape, Value},
    },
    story::Reveal,
};
use fencelab_lesson::question::Kind;
use std::{path::Path, rc::Rc};

/// The widths of a figure on phones and on a desktop.
const WIDTHS: [f64; 4] = [324.0, 358.0, 640.0, 720.0];

/// A text whose group has one of these classes is centred by the style sheet.
const CENTRED: [&str; 5] = ["fl-token", "fl-band", "fl-badge", "fl-tick", "fl-case-numbers"];

/// These lie on opaque boxes, which hide the lines that are drawn before them.
const BOXED: [&str; 5] = ["fl-token", "fl-bar", "fl-pause", "fl-svg-note", "fl-case-numbers"];

/// Here a pointer only grazes the estimated width of a label, which is more than its letters take.
const GRAZED: &str =
    "06-limits/derived [] En 358: “A's write is lost” by [\"fl-harm-part\", \"fl-pointer\"]";

/// An element, with its own classes and those of its groups.
struct Part<'s> {
    shape: &'s Shape,
    classes: Vec<String>,
}

impl Part<'_> {
    fn number(&self, name: &str) -> f64 {
        match attribute(self.shape, name) {
            Some(Value::Number(number)) => *number,
            _ => 0.0,
        }
    }

    fn has_class(&self, classes: &[&str]) -> bool {
        self.classes.iter().any(|class| classes.contains(&class.as_str()))
    }

    /// Whether this line passes through the letters of that text.
    fn crosses(&self, text: &Self) -> bool {
        const POINTS: u16 = 800;
        let width = text_width(&text.shape.data().text, TEXT);
        let is_centred = attribute(text.shape, "text-anchor").is_some() || text.has_class(&CENTRED);
        let left = text.number("x") - if is_centred { width / 2.0 } else { 0.0 };
        let across = left + 0.5..left + width - 0.5;
        let along = text.number("y") - 9.0..text.number("y") + 1.5;

        let [x1, y1, x2, y2] = ["x1", "y1", "x2", "y2"].map(|name| self.number(name));
        let is_beside = x1.max(x2) < across.start || x1.min(x2) > across.end;
        let is_above_or_below = y1.max(y2) < along.start || y1.min(y2) > along.end;
        if is_beside || is_above_or_below {
            return false;
        }
        (0..=POINTS).map(|point| f64::from(point) / f64::from(POINTS)).any(|part| {
            across.contains(&(x1 + (x2 - x1) * part)) && along.contains(&(y1 + (y2 - y1) * part))
        })
    }
}

fn attribute<'s>(shape: &'s Shape, name: &str) -> Option<&'s Value> {
    let mut attributes = shape.data().attributes.iter();
    attributes.find(|(own, _)| *own == name).map(|(_, value)| value)
}

/// Collects the lines and the texts, from back to front.
fn collect<'s>(shape: &'s Shape, outer: &[String], parts: &mut Vec<Part<'s>>) {
    let own = attribute(shape, "class").map(Value::text).unwrap_or_default();
    let mut classes = outer.to_vec();
    classes.extend(own.split_whitespace().map(str::to_owned));
    for child in &shape.data().children {
        collect(child, &classes, parts);
    }
    if matches!(shape.data().tag, "line" | "text") {
        parts.push(Part { shape, classes });
    }
}

/// Each crossed label of a picture, with the classes of the line.
fn crossings(picture: &Shape) -> Vec<String> {
    let mut parts = Vec::new();
    collect(picture, &[], &mut parts);
    let with_tag =
        |tag| parts.iter().enumerate().filter(move |(_, part)| part.shape.data().tag == tag);

    let mut found = Vec::new();
    for (text_place, text) in with_tag("text") {
        let is_boxed = text.has_class(&BOXED) || text.has_class(&["fl-lock-delay"]);
        for (line_place, line) in with_tag("line") {
            let is_hidden = is_boxed && line_place < text_place;
            if !is_hidden && line.crosses(text) {
                found.push(format!("“{}” by {:?}", text.shape.data().text, &line.classes[1..]));
            }
        }
    }
    found
}

fn picture(figure: &Figure, width: f64, lang: Lang) -> Shape {
    scene::view(&Scene {
        story: &figure.story,
        slider: &figure.slider,
        layout: &FigureAxis::of(figure).layout(&figure.story, width),
        lang,
        grip: Grip::of(figure, lang, true),
        reveal: Reveal::All,
        spotlight: None,
        outdated_from: None,
        step_numbers: &steps::numbers(figure),
    })
}

/// The crossed labels of a figure as it opens, and after each of its buttons.
fn faults(name: &str, text: &str, setup: Setup, lang: Lang) -> Vec<String> {
    let opened = Rc::new(Figure::new(text, Rc::new(setup)));
    let mut figures = vec![(String::new(), opened.clone())];
    for (setting, button) in opened.buttons(lang).1 {
        if opened.setting() != Some(setting) {
            figures.push((button, opened.clone().reduce(Act::Switch(setting))));
        }
    }

    let mut faults = Vec::new();
    for (button, figure) in figures {
        for width in WIDTHS {
            let found = crossings(&picture(&figure, width, lang)).into_iter();
            faults
                .extend(found.map(|fault| format!("{name} [{button}] {lang:?} {width}: {fault}")));
        }
    }
    faults
}

#[test]
fn no_line_crosses_a_label_of_the_course() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons");
    let book = Book::read(&folder, Author::Project).expect("the course can be read");
    let pages = [&book.lessons, &book.questions, &book.systems, &book.incidents];

    let mut found = Vec::new();
    for page in pages.into_iter().flatten() {
        for (name, text) in &page.timelines {
            for lang in Lang::ALL {
                let setup = page.setup(name, text, lang).expect("it has what its author chose");
                found.extend(faults(&format!("{}/{name}", page.id), text, setup, lang));
            }
        }
    }
    found.retain(|fault| fault != GRAZED);
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn no_line_crosses_a_label_after_an_answer_in_the_manual() {
    let pages = [
        include_str!("../../../../docs/embedding.md"),
        include_str!("../../../../docs/quiz-blocks.md"),
    ];
    let blocks = pages.iter().flat_map(|page| page.split("\n~~~fencelab-quiz\n").skip(1));

    let mut found = Vec::new();
    for (number, rest) in blocks.enumerate() {
        let (block, _) = rest.split_once("\n~~~\n").expect("the block ends");
        for placed in fencelab_quiz::read(block, Lang::En).expect("it has no mistake").questions {
            let Kind::Claim(claim) = placed.question.kind else { continue };
            let of_fix = claim.fix.and_then(|fix| fix.picture);
            for text in claim.picture.iter().chain(&of_fix) {
                for lang in Lang::ALL {
                    found.extend(faults(&format!("quiz{number}"), text, Setup::default(), lang));
                }
            }
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}
