//! Reads the text of a Word document: a zip whose `word/document.xml` has the paragraphs.

use quick_xml::{
    Reader,
    events::{BytesStart, Event},
};
use std::io::{Cursor, Read};
use zip::ZipArchive;

const XML_BYTES_MAX: u64 = 16 << 20;

/// What's in these elements isn't shown: tracked deletions, earlier formats, and a text box's copy
/// for old versions of Word.
const HIDDEN: [&str; 5] = ["del", "moveFrom", "pPrChange", "rPrChange", "Fallback"];

/// Word's indent button adds 420 or 720 twips, which become two or three spaces.
const TWIPS_PER_SPACE: u16 = 210;

#[derive(Default)]
pub struct Document {
    /// A line for each paragraph, without what's crossed out.
    pub text: String,
    pub has_pictures: bool,
}

/// `None` if it's damaged, has a password or is too large.
pub fn read(bytes: &[u8]) -> Option<Document> {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).ok()?;
    let entry = archive.by_name("word/document.xml").ok()?;
    if entry.size() > XML_BYTES_MAX {
        return None;
    }
    let mut xml = String::new();
    entry.take(XML_BYTES_MAX + 1).read_to_string(&mut xml).ok()?;
    parse(&xml)
}

fn parse(xml: &str) -> Option<Document> {
    let mut reader = Reader::from_str(xml);
    reader.config_mut().expand_empty_elements = true;
    let mut parser = Parser::default();
    loop {
        match reader.read_event().ok()? {
            Event::Start(element) if HIDDEN.contains(&element.local_name().as_ref()) => {
                reader.read_to_end(element.name()).ok()?;
            }
            Event::Start(element) => parser.open(&element),
            Event::End(element) => parser.close(element.local_name().as_ref()),
            Event::Text(text) => parser.add_text(&text),
            Event::CData(text) => parser.add_text(&text),
            Event::GeneralRef(name) => {
                parser.add_text(&html_escape::decode_html_entities(&format!("&{};", &*name)));
            }
            Event::Eof => return Some(parser.document),
            _ => {}
        }
    }
}

/// Word keeps text in runs (`r`), each with one format.
#[derive(Default)]
struct Parser {
    document: Document,
    is_in_shown_run: bool,
    is_in_text: bool,
}

impl Parser {
    fn open(&mut self, element: &BytesStart) {
        match element.local_name().as_ref() {
            "r" => self.is_in_shown_run = true,
            "t" => self.is_in_text = true,
            "strike" | "dstrike" | "vanish" if is_on(element) => self.is_in_shown_run = false,
            "tab" => self.add_to_run("\t"),
            "br" | "cr" => self.add_to_run("\n"),
            "noBreakHyphen" => self.add_to_run("-"),
            "ind" => self.document.text += &" ".repeat(indent(element)),
            "blip" | "imagedata" => self.document.has_pictures = true,
            _ => {}
        }
    }

    fn close(&mut self, name: &str) {
        match name {
            "r" => self.is_in_shown_run = false,
            "t" => self.is_in_text = false,
            "p" => self.document.text.push('\n'),
            _ => {}
        }
    }

    fn add_text(&mut self, text: &str) {
        if self.is_in_text {
            self.add_to_run(&text.replace('\u{a0}', " "));
        }
    }

    fn add_to_run(&mut self, text: &str) {
        if self.is_in_shown_run {
            self.document.text += text;
        }
    }
}

fn attribute(element: &BytesStart, name: &str) -> Option<String> {
    let mut attributes = element.attributes().flatten();
    let found = attributes.find(|attribute| attribute.key.local_name().as_ref() == name)?;
    Some(found.value.into_owned())
}

fn is_on(format: &BytesStart) -> bool {
    attribute(format, "val").is_none_or(|value| !["0", "false", "off"].contains(&&*value))
}

/// How many spaces a paragraph's indentation stands for.
fn indent(element: &BytesStart) -> usize {
    let mut spaces = 0;
    for name in ["left", "start", "firstLine"] {
        let twips = attribute(element, name).and_then(|value| value.parse::<u16>().ok());
        spaces += usize::from(twips.unwrap_or(0) / TWIPS_PER_SPACE);
    }
    spaces
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_text_is_what_word_shows_and_does_not_cross_out() {
        let xml = r#"<w:document><w:body>
            <w:p><w:pPr><w:tabs><w:tab w:pos="9"/></w:tabs></w:pPr>
              <w:r><w:t>a &lt;</w:t></w:r><w:r><w:rPr><w:strike w:val="0"/></w:rPr><w:t> b</w:t></w:r>
              <w:r><w:rPr><w:strike/></w:rPr><w:t> OR TRUE</w:t></w:r>
              <w:del><w:r><w:delText>old</w:delText></w:r></w:del>
              <w:ins><w:r><w:br/><w:tab/><w:t>&#26032;</w:t></w:r></w:ins></w:p>
            <w:p/>
            <w:p><w:pPr><w:ind w:left="420"/></w:pPr><w:r><w:t>read</w:t><a:blip/></w:r></w:p>
            </w:body></w:document>"#;
        let document = parse(xml).expect("it's XML");
        assert_eq!(document.text, "a < b\n\t新\n\n  read\n");
        assert!(document.has_pictures);
        assert!(parse("<w:p></w:r>").is_none());
    }
}
