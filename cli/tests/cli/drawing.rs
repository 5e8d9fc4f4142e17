//! A drawing has its theme's colours in a program that knows SVG and no style sheets.

use resvg::{
    tiny_skia::{Pixmap, Transform},
    usvg::{FontdbResolver, Options, Resolvers, Tree},
};
use std::{process::Command, sync::LazyLock};

/// Letters are drawn so large that some points have nothing but their colour.
const SCALE: f32 = 2.0;

static FONTS: LazyLock<FontdbResolver> = LazyLock::new(FontdbResolver::system);

fn drawn(theme: &str, lang: &str) -> Pixmap {
    let seed = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/timelines/ok/seed.tl");
    let mut command = Command::new(env!("CARGO_BIN_EXE_fencelab"));
    let output = command.args(["draw", seed, "--theme", theme, "--lang", lang]).output();
    let svg = output.expect("it runs").stdout;
    let resolvers = Resolvers { font: &*FONTS, ..Resolvers::default() };
    let tree = Tree::from_data(&svg, &Options::default(), &resolvers).expect("it is SVG");
    let size = tree.size().to_int_size().scale_by(SCALE).expect("it has a size");
    let mut points = Pixmap::new(size.width(), size.height()).expect("it is not too large");
    resvg::render(&tree, Transform::from_scale(SCALE, SCALE), &mut points.as_mut());
    points
}

/// How many points have this colour.
fn count(points: &Pixmap, [red, green, blue]: [u8; 3]) -> usize {
    points.data().chunks_exact(4).filter(|point| **point == [red, green, blue, 255]).count()
}

#[test]
fn ground_bars_and_letters_have_the_colours_of_the_theme() {
    // As in `web/styles/`: panel, accent-soft of leases, ink of letters, accent-ink of letters in leases.
    let light = [[0xf5, 0xf3, 0xec], [0xd8, 0xe4, 0xf3], [0x1d, 0x1f, 0x24], [0x14, 0x3a, 0x6d]];
    let dark = [[0x1d, 0x20, 0x27], [0x22, 0x34, 0x4d], [0xe6, 0xe4, 0xde], [0xc5, 0xdc, 0xf8]];
    for (theme, colours) in [("light", light), ("dark", dark)] {
        for lang in ["zh", "en"] {
            let points = drawn(theme, lang);
            let [ground, bars, ink, letters] = colours.map(|colour| count(&points, colour));
            let black = count(&points, [0; 3]);
            assert!(ground > 500_000 && bars > 20_000, "{theme}, {lang}: {ground}, {bars}");
            assert!(
                ink > 500 && letters > 50,
                "{theme}, {lang}: {ink}, {letters}: are there fonts?"
            );
            assert_eq!(black, 0, "{theme}, {lang}: black is what was not understood");
        }
    }
}
