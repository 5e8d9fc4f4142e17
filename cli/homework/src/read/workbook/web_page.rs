//! Reads the HTML that registrars export as `.xls`. As in Excel, all its tables make one sheet.

use super::grid::{Grid, Worksheet};
use crate::read::{
    html,
    table::{self, COLUMNS_MAX, ROWS_MAX},
};
use fencelab::{say, wording::Lang};
use html5ever::tokenizer::{StartTag, Tag, Token};

/// # Errors
/// Says that the page has no table, or which limit it's beyond.
pub fn read(page: &str, lang: Lang) -> Result<Vec<Worksheet>, String> {
    table::check_range(page.matches("</tr>").count(), 1, lang)?;

    let mut reader = TableReader::default();
    let mut is_in_script = false;
    for token in html::tokens(page) {
        match token {
            Token::TagToken(tag) if ["script", "style"].contains(&&*tag.name) => {
                is_in_script = tag.kind == StartTag;
            }
            _ if is_in_script => {}
            Token::TagToken(tag) => reader.add_tag(&tag, lang)?,
            Token::CharacterTokens(text) => reader.add_text(&text),
            _ => {}
        }
    }
    reader.end_cell(lang)?;

    if reader.grid.rows.is_empty() {
        return Err(say!(lang,
            zh: "这个文件其实是网页或XML，里面没有HTML表格。请用Excel打开，另存为.xlsx或CSV。",
            en: "This file is really a web page or XML, and has no HTML table. Open it in Excel, and save it as .xlsx or CSV."));
    }
    let table = table::Table::of_rows(reader.grid.rows);
    Ok(vec![Worksheet { name: String::new(), table, is_html: true }])
}

#[derive(Default)]
struct TableReader {
    grid: Grid,
    row: usize,
    column: usize,
    /// For each column, the first row that no cell has taken yet. A cell may span several of each.
    free_rows: Vec<usize>,
    /// The open cell's text between its line breaks. Empty outside of a cell.
    lines: Vec<String>,
}

impl TableReader {
    fn add_tag(&mut self, tag: &Tag, lang: Lang) -> Result<(), String> {
        let has_text = self.lines.last().is_some_and(|line| !line.trim().is_empty());
        match &*tag.name {
            "td" | "th" => {
                self.end_cell(lang)?;
                if tag.kind == StartTag {
                    self.begin_cell(tag, lang)?;
                }
            }
            "tr" | "table" => {
                self.end_cell(lang)?;
                if self.is_taken(0) && (tag.kind == StartTag || &*tag.name == "table") {
                    self.row += 1;
                }
                self.column = 0;
            }
            "br" if !self.lines.is_empty() => self.lines.push(String::new()),
            "div" | "li" | "p" if has_text => self.lines.push(String::new()),
            _ => {}
        }
        Ok(())
    }

    fn add_text(&mut self, text: &str) {
        if let Some(line) = self.lines.last_mut() {
            line.push_str(text);
        }
    }

    fn is_taken(&self, column: usize) -> bool {
        self.free_rows.get(column).is_some_and(|free| *free > self.row)
    }

    fn begin_cell(&mut self, tag: &Tag, lang: Lang) -> Result<(), String> {
        while self.is_taken(self.column) {
            self.column += 1;
        }
        table::check_range(self.row + 1, self.column + 1, lang)?;

        let end = self.column + span(tag, "colspan").min(COLUMNS_MAX);
        self.free_rows.resize(end.max(self.free_rows.len()), 0);
        self.free_rows[self.column..end].fill(self.row + span(tag, "rowspan").min(ROWS_MAX));
        self.lines.push(String::new());
        Ok(())
    }

    fn end_cell(&mut self, lang: Lang) -> Result<(), String> {
        let mut lines = std::mem::take(&mut self.lines);
        // Where tags break the lines, the source's own line breaks only wrap it.
        if lines.iter().filter(|line| !line.trim().is_empty()).count() > 1 {
            for line in lines.iter_mut().filter(|line| line.contains('\n')) {
                *line = line.split_ascii_whitespace().collect::<Vec<_>>().join(" ");
            }
        }
        let text = lines.join("\n").replace('\u{a0}', " ");
        self.grid.set(self.row, self.column, text.trim().to_owned(), lang)
    }
}

fn span(tag: &Tag, name: &str) -> usize {
    html::attribute(tag, name).and_then(|count| count.trim().parse().ok()).unwrap_or(1).max(1)
}
