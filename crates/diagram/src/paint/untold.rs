//! Takes the results out of a picture whose verdict is hidden. Style sheets can do that only for the eye, and not in a file.

use super::shape::{Shape, ShapeData};

/// The classes of the shapes that show a result. `web/styles/untold.css` hides the same ones in a picture that's drawn already.
const RESULTS: [&str; 10] = [
    "fl-band",
    "fl-flips-part",
    "fl-rings",
    "fl-value",
    "fl-through",
    "fl-water",
    "fl-answers-part",
    "fl-harm-part",
    "fl-read-value",
    "fl-failed",
];

/// A picture that shows who did what when, and no more.
pub fn without_results(mut picture: Shape) -> Shape {
    picture.prune(tells_result);
    picture.grouped("fl-untold")
}

/// A tooltip says how its event ended, and screen readers read it out.
fn tells_result(shape: &ShapeData) -> bool {
    let class = shape.attributes.iter().find(|(name, _)| *name == "class");
    let classes = class.map(|(_, value)| value.text()).unwrap_or_default();
    shape.tag == "title" || classes.split(' ').any(|class| RESULTS.contains(&class))
}

#[cfg(test)]
mod tests {
    use super::RESULTS;

    #[test]
    fn the_style_sheet_hides_the_same_shapes() {
        let selector = format!(":is(.{})", RESULTS.join(", ."));
        assert!(include_str!("../../../../web/styles/untold.css").contains(&selector));
    }
}
