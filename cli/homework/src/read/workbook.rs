//! Reads the tables in a spreadsheet's file, within limits: `.xlsx`, `.xls`, HTML, or text such as CSV.

mod cell;
mod grid;
mod web_page;
mod xls_formats;

pub use grid::Worksheet;

use super::{
    checksum::StampEncoding,
    html,
    table::{self, CELLS_MAX, Table},
};
use crate::listing::first_few;
use calamine::{Reader, SheetType, SheetVisible, Xls, XlsError, XlsOptions, Xlsx};
use cell::{cell_text, padded_width};
use fencelab::{printable::visible, say, text::with_unix_line_ends, wording::Lang};
use grid::{BYTES_MAX, Grid, check_size};
use std::io::{self, Cursor, Read, Seek};
use xls_formats::XlsFormats;
use zip::ZipArchive;

pub const EXTENSIONS: [&str; 2] = ["xls", "xlsx"];

/// A sheet's declared range includes cells that are only formatted. Up to this unpacked size, it's
/// quick to find out where the values really end.
const SMALL_BYTES_MAX: u64 = 2 << 20;

const SHEETS_MAX: usize = 100;

/// Reads no more than [`read`] needs to see that a file is too large.
///
/// # Errors
/// The reader's.
pub fn load(reader: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    reader.take(BYTES_MAX + 1).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// The sheets that aren't hidden. Blackboard exports plain text as `.xls`, so the file's first bytes decide its format.
///
/// # Errors
/// Says why the file can't be read, or which limit it's beyond.
pub fn read(bytes: &[u8], lang: Lang) -> Result<Vec<Worksheet>, String> {
    check_size(bytes.len() as u64, lang)?;

    if bytes.starts_with(b"PK\x03\x04") {
        return read_xlsx(bytes, lang);
    }
    if bytes.starts_with(b"\xd0\xcf\x11\xe0") {
        return read_xls(bytes, lang);
    }
    if bytes.starts_with(b"%PDF") {
        return Err(no_workbook(lang));
    }
    let text = fencelab_decode::text(bytes).map_err(|error| error.message(lang))?;
    let text = with_unix_line_ends(&text);
    if html::is_html(&text) && text.contains("</") {
        return web_page::read(&text, lang);
    }
    let table = Table::parse_within_limits(&text, lang)?;
    Ok(vec![Worksheet { name: String::new(), table, is_html: false }])
}

/// `None` unless the workbook is really a text, and not in Unicode.
pub fn stamp_encoding(bytes: &[u8]) -> Option<StampEncoding> {
    // Both binary formats have zero bytes, and a text in a code page has none.
    if bytes.contains(&0) {
        return None;
    }
    StampEncoding::of(bytes, &fencelab_decode::decode(bytes))
}

/// The one sheet that could be meant, or `None` if there's none.
///
/// # Errors
/// Names the sheets, if there are several.
pub fn only_sheet(mut sheets: Vec<Worksheet>, lang: Lang) -> Result<Option<Worksheet>, String> {
    if sheets.len() < 2 {
        return Ok(sheets.pop());
    }
    let names: Vec<String> =
        sheets.iter().map(|sheet| format!("“{}”", visible(&sheet.name))).collect();
    let names = first_few(&names, lang);
    Err(say!(lang,
        zh: "看不出该用哪个工作表：{names}。请隐藏或删除其余的。如果都要用，请合并成一个工作表。",
        en: "Several sheets could be meant: {names}. Hide or delete the others. If you need them all, copy their rows into one sheet."))
}

fn read_xlsx(bytes: &[u8], lang: Lang) -> Result<Vec<Worksheet>, String> {
    let size = unpacked_size(bytes, lang)?;

    let mut workbook = Xlsx::new(Cursor::new(bytes)).map_err(|_| no_workbook(lang))?;
    let mut grid = Grid::default();
    let mut parsed_count = 0;
    for (_, name) in shown_sheets(&workbook, lang)? {
        let mut reader = workbook.worksheet_cells_reader(&name).map_err(|_| no_workbook(lang))?;
        if size > SMALL_BYTES_MAX {
            let (last_row, last_column) = reader.dimensions().end;
            table::check_range(last_row as usize + 1, last_column as usize + 1, lang)?;
        }
        while let Some((cell, style)) =
            reader.next_cell_with_style_id().map_err(|_| no_workbook(lang))?
        {
            // Empty cells take time too, and the grid never sees them.
            parsed_count += 1;
            if parsed_count > CELLS_MAX {
                return Err(table::too_many_cells(lang));
            }

            let format = reader.styles().get(style).and_then(|style| style.number_format.as_ref());
            let width = format.map_or(0, |format| padded_width(&format.format_code));
            let (row, column) = cell.get_position();
            grid.set(
                row as usize,
                column as usize,
                cell_text(&cell.get_value().clone().into(), width),
                lang,
            )?;
        }
        grid.end_sheet(name, lang)?;
    }
    Ok(grid.sheets)
}

fn read_xls(bytes: &[u8], lang: Lang) -> Result<Vec<Worksheet>, String> {
    let mut options = XlsOptions::default();
    options.max_cells = CELLS_MAX;
    let mut workbook = match Xls::new_with_options(Cursor::new(bytes), options) {
        Ok(workbook) => workbook,
        Err(XlsError::CellLimitExceeded { .. }) => return Err(table::too_many_cells(lang)),
        Err(_) => return Err(no_workbook(lang)),
    };

    let mut grid = Grid::default();
    let formats = XlsFormats::read(bytes).unwrap_or_default();
    for (place, name) in shown_sheets(&workbook, lang)? {
        let widths = formats.widths(place);
        let range = workbook.worksheet_range(&name).map_err(|_| no_workbook(lang))?;
        let (top, left) = range.start().unwrap_or_default();
        for (row, column, value) in range.used_cells() {
            let row = top as usize + row;
            let column = left as usize + column;
            let width = widths.get(&(row, column)).copied().unwrap_or(0);
            grid.set(row, column, cell_text(value, width), lang)?;
        }
        grid.end_sheet(name, lang)?;
    }
    Ok(grid.sheets)
}

/// Checks the limits that need no parsing. A zip may declare wrong sizes, and a sheet may declare no range.
fn unpacked_size(bytes: &[u8], lang: Lang) -> Result<u64, String> {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(|_| no_workbook(lang))?;
    let mut size = 0;
    for index in 0..archive.len() {
        let entry = archive.by_index(index).map_err(|_| no_workbook(lang))?;
        let mut part = Vec::new();
        entry.take(BYTES_MAX + 1 - size).read_to_end(&mut part).map_err(|_| no_workbook(lang))?;
        size += part.len() as u64;
        check_size(size, lang)?;

        if size > SMALL_BYTES_MAX
            && let Ok(xml) = str::from_utf8(&part)
        {
            check_counts(xml, lang)?;
            check_addresses(xml, lang)?;
        }
    }
    Ok(size)
}

fn check_counts(xml: &str, lang: Lang) -> Result<(), String> {
    table::check_range(xml.matches("</row>").count(), 1, lang)?;

    let mut cells =
        xml.split("<c").filter(|rest| matches!(rest.as_bytes(), [b' ' | b'>' | b'/', ..]));
    if cells.nth(CELLS_MAX).is_some() {
        return Err(table::too_many_cells(lang));
    }
    Ok(())
}

/// Finds a value beyond the limits many times faster than parsing the sheet would. [`Grid`] catches
/// the cells that are written in another way.
fn check_addresses(xml: &str, lang: Lang) -> Result<(), String> {
    let mut width = 0;
    for cell in xml.split("<c r=\"").skip(1) {
        let mut row: u16 = 0;
        let mut column: u16 = 0;
        for sign in cell.bytes() {
            match sign {
                b'A'..=b'Z' => {
                    column = column.saturating_mul(26).saturating_add((sign - b'A' + 1).into())
                }
                b'0'..=b'9' => row = row.saturating_mul(10).saturating_add((sign - b'0').into()),
                _ => break,
            }
        }

        let range = table::check_range(row.into(), width.max(column).into(), lang);
        if (column > width || range.is_err()) && (cell.contains("</v>") || cell.contains("</is>")) {
            range?;
            width = column;
        }
    }
    Ok(())
}

/// Each one's place among all sheets, and its name.
fn shown_sheets<Bytes: Read + Seek>(
    workbook: &impl Reader<Bytes>,
    lang: Lang,
) -> Result<Vec<(usize, String)>, String> {
    let mut shown = Vec::new();
    for (place, sheet) in workbook.sheets_metadata().iter().enumerate() {
        if sheet.visible == SheetVisible::Visible && sheet.typ == SheetType::WorkSheet {
            shown.push((place, sheet.name.clone()));
        }
    }
    if shown.len() > SHEETS_MAX {
        return Err(say!(lang,
            zh: "工作表太多，最多{SHEETS_MAX}个。请把要用的另存为CSV。",
            en: "The workbook has more than {SHEETS_MAX} sheets. Save the right one as CSV."));
    }
    Ok(shown)
}

fn no_workbook(lang: Lang) -> String {
    say!(lang,
        zh: "文件已损坏、有密码，或者是别的格式。grade要用CSV文件，或者.xlsx、.xls工作簿。",
        en: "The file is damaged, has a password, or is in another format. grade needs a CSV file, or an .xlsx or .xls workbook.")
}
