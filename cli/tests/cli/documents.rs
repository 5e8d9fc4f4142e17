//! `fencelab grade` with programs in Word and HTML: our conversion never causes a student's 0.

use crate::{
    downloads::{right, scores, wrong, zip},
    grade::STOCK,
};

/// Gives a paragraph's properties and its leading blanks, for a depth of indentation.
type Indent = fn(usize) -> (String, String);

const TABS: Indent = |depth| (String::new(), "<w:tab/>".repeat(depth));
const SPACES: Indent = |depth| (String::new(), format!("<w:t>{}</w:t>", " ".repeat(12 * depth)));
const BUTTON: Indent = |depth| (format!("<w:ind w:left='{}'/>", 720 * depth), String::new());
const HANGING: Indent =
    |depth| (format!("<w:ind w:left='{}' w:hanging='360'/>", 720 * depth + 360), String::new());
const LIST: Indent =
    |depth| (format!("<w:numPr><w:ilvl w:val='{depth}'/></w:numPr>"), String::new());
const STYLE: Indent = |depth| (format!("<w:pStyle w:val='Code{depth}'/>"), String::new());

const STYLES: &str = "<w:styles><w:style w:styleId='Code0'/>\
    <w:style w:styleId='Code1'><w:pPr><w:ind w:left='420'/></w:pPr></w:style>\
    <w:style w:styleId='Code2'><w:basedOn w:val='Code1'/><w:pPr><w:ind w:firstLine='420'/></w:pPr></w:style></w:styles>";

/// The lines take turns with the two ways to indent.
fn word(code: &str, indents: [Indent; 2]) -> Vec<u8> {
    let mut xml = String::new();
    for (line, indent) in code.lines().zip(indents.iter().cycle()) {
        let (properties, blanks) = indent((line.len() - line.trim_start().len()) / 2);
        let text = html_escape::encode_text(line.trim());
        xml +=
            &format!("<w:p><w:pPr>{properties}</w:pPr><w:r>{blanks}<w:t>{text}</w:t></w:r></w:p>");
    }
    zip(&[
        ("word/document.xml", &format!("<w:document>{xml}</w:document>")),
        ("word/_rels/document.xml.rels", &"<Relationship Type='/styles' Target='styles.xml'/>"),
        ("word/styles.xml", &STYLES),
    ])
}

#[test]
fn lines_that_word_aligns_are_aligned() {
    for indents in
        [[TABS, BUTTON], [BUTTON, TABS], [HANGING, TABS], [SPACES, SPACES], [STYLE, STYLE]]
    {
        let download =
            zip(&[("Ana.docx", &word(&right(), indents)), ("Bo.docx", &word(&wrong(), indents))]);
        assert_eq!(scores(STOCK, "aligned.zip", download).0, [",Ana,1", ",Bo,0"]);
    }
}

#[test]
fn indentation_that_we_cannot_measure_gives_no_zero() {
    let paragraphs = format!("<p>{}", right().replace('\n', "<p>"));
    let classes =
        paragraphs.replace("<p>    ", "<p class=indent-2>").replace("<p>  ", "<p class=indent-1>");
    let download = zip(&[
        ("Ana.docx", &word(&right(), [SPACES, BUTTON])),
        ("Bo.docx", &word(&right(), [LIST, LIST])),
        ("Cy.html", &classes),
        ("Di.docx", &word(&right().replace("  read", "    read"), [TABS, TABS])),
    ]);
    assert_eq!(scores(STOCK, "unmeasured.zip", download).0, [",Ana,", ",Bo,", ",Cy,", ",Di,0"]);
}
