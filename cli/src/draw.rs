//! `draw`: draws a timeline as a standalone SVG picture.

use crate::{Answer, Theme, files};
use fencelab::{
    program, say,
    verdict::Headline,
    wording::{self, Lang},
};
use fencelab_diagram::{
    controls::pick_slider,
    paint,
    story::Story,
    svg::{self, markup, stand_alone},
};
use roxmltree::{Document, ParsingOptions};
use std::{fs::File, io::Read, path::Path};

/// How much of a file is read to find out whether it's an SVG.
const SVG_BYTES_MAX: u64 = 64 << 20;

/// Extensions that promise something other than SVG. Any other name is fine, because scripts get theirs from `mktemp`.
const OTHER_FORMATS: [&str; 22] = [
    "apng", "avif", "bmp", "doc", "docx", "emf", "eps", "gif", "heic", "ico", "jpeg", "jpg", "jxl",
    "pdf", "png", "ppt", "pptx", "ps", "svgz", "tif", "tiff", "webp",
];

/// Draws a timeline to a file or to standard output.
pub fn file(
    file: &Path,
    output: Option<&Path>,
    theme: Theme,
    width: u32,
    has_slider: bool,
    lang: Lang,
) -> Answer {
    let output = output.filter(|path| !files::is_standard_output(path));
    // Never overwrite a timeline with a picture: that's a typo.
    let is_timeline = |path: &&Path| {
        files::is_the_same(file, path) || path.extension().is_some_and(|it| it == "tl")
    };
    if let Some(path) = output.filter(is_timeline) {
        let what = match lang {
            Lang::Zh => "这是时间线文件，请把图存成另一个文件，例如.svg",
            Lang::En => {
                "this is a timeline; choose another file for the picture, such as one ending in .svg"
            }
        };
        return Answer::failure(files::about(path, what, lang));
    }
    if let Some(path) = output.filter(|path| !may_replace(path)) {
        let what = match lang {
            Lang::Zh => "这个文件已经存在，而且不是SVG，所以没有覆盖。请换一个文件名",
            Lang::En => {
                "this file exists and isn't an SVG, so it stays as it is; choose another name"
            }
        };
        return Answer::failure(files::about(path, what, lang));
    }
    if let Some(path) = output.filter(|path| OTHER_FORMATS.contains(&&*files::extension(path))) {
        let what = match lang {
            Lang::Zh => "draw只能写SVG，请用.svg结尾的文件名。要PNG，可以在演练场的“导出”里保存",
            Lang::En => {
                "draw writes only SVG; choose a name that ends in .svg. For a PNG, use “Export” in the lab"
            }
        };
        return Answer::failure(files::about(path, what, lang));
    }
    let parsed = match crate::read(file, lang, false) {
        Ok(document) => document.timeline().into_owned(),
        Err(answer) => return answer,
    };
    if has_slider && !can_have_slider(parsed.text()) {
        let what = say!(lang,
            zh: "--slider需要一个可以改变的时间，例如暂停的长度，可是这里没有",
            en: "--slider needs a time that it can change, such as the length of a pause, and this text has none");
        return Answer::failure(files::about(file, &what, lang));
    }
    let run = fencelab::run(&parsed.timeline);
    let title = wording::headline(&Headline::of(&parsed, &run), &parsed.timeline.cast, lang);
    let theme = match theme {
        Theme::Light => svg::Theme::Light,
        Theme::Dark => svg::Theme::Dark,
    };
    let drawing = markup(&paint::drawing(parsed.text(), lang, width, has_slider));
    let svg = match stand_alone(&drawing, &title, theme) {
        Ok(svg) => svg,
        Err(error) => return Answer::failure(format!("fencelab: {error}\n")),
    };
    match output.map(|path| files::write(path, &svg, lang)) {
        None => Answer::new(svg, 0),
        Some(Ok(())) => Answer::new(String::new(), 0),
        Some(Err(error)) => Answer::failure(error),
    }
}

fn can_have_slider(text: &str) -> bool {
    pick_slider(&Story::of_document(&program::Document::parse(text))).handle().is_some()
}

/// Whether writing there destroys nothing but a picture. The content decides, not the name.
fn may_replace(path: &Path) -> bool {
    if !path.is_file() {
        return true;
    }
    let mut bytes = Vec::new();
    match File::open(path).and_then(|file| file.take(SVG_BYTES_MAX).read_to_end(&mut bytes)) {
        Err(_) => false,
        // Scripts get such a file from `mktemp`.
        Ok(0) => true,
        Ok(_) => {
            let options = ParsingOptions { allow_dtd: true, ..ParsingOptions::default() };
            Document::parse_with_options(&String::from_utf8_lossy(&bytes), options)
                .is_ok_and(|document| document.root_element().tag_name().name() == "svg")
        }
    }
}
