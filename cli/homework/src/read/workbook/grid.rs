//! Turns a workbook's cells into tables, whichever format they come from.

use crate::read::table::{self, CELLS_MAX, Table};
use fencelab::{say, wording::Lang};

/// For the file, and for what it unpacks to.
const MEBIBYTES_MAX: u64 = 16;
pub const BYTES_MAX: u64 = MEBIBYTES_MAX << 20;

pub struct Worksheet {
    /// Empty for a text file.
    pub name: String,
    pub table: Table,
    pub is_html: bool,
}

/// Collects cells, and keeps all sheets together within the limits.
#[derive(Default)]
pub struct Grid {
    pub sheets: Vec<Worksheet>,
    pub rows: Vec<Vec<String>>,
    width: usize,
    cell_count: usize,
    /// A workbook stores a text once, however many cells have it.
    text_bytes: u64,
}

impl Grid {
    pub fn set(
        &mut self,
        row: usize,
        column: usize,
        text: String,
        lang: Lang,
    ) -> Result<(), String> {
        if text.is_empty() {
            return Ok(());
        }
        let height = self.rows.len().max(row + 1);
        self.width = self.width.max(column + 1);
        self.text_bytes += text.len() as u64;
        table::check_range(height, self.width, lang)?;
        check_size(self.text_bytes, lang)?;

        self.rows.resize_with(height, Vec::new);
        self.rows[row].resize_with(self.width, String::new);
        self.rows[row][column] = text;
        Ok(())
    }

    pub fn end_sheet(&mut self, name: String, lang: Lang) -> Result<(), String> {
        self.cell_count += self.rows.len() * self.width;
        if self.cell_count > CELLS_MAX {
            return Err(table::too_many_cells(lang));
        }
        let table = Table::of_rows(std::mem::take(&mut self.rows));
        self.sheets.push(Worksheet { name, table, is_html: false });
        self.width = 0;
        Ok(())
    }
}

pub fn check_size(bytes: u64, lang: Lang) -> Result<(), String> {
    if bytes <= BYTES_MAX {
        return Ok(());
    }
    Err(say!(lang,
        zh: "文件太大，最多{MEBIBYTES_MAX} MiB，工作簿按解压后的大小算。请删掉用不到的工作表、行和列。",
        en: "The file is too large: at most {MEBIBYTES_MAX} MiB, also when a workbook is unpacked. \
             Delete the sheets, rows and columns that you don't need."))
}
