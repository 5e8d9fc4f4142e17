//! Finds the cells of an `.xls` file whose format puts zeros in front of a number. calamine reads only
//! their values, so the id `0088121` would become `88121`. The records are those of Excel 97 and later.

use super::cell::padded_width;
use std::{
    collections::BTreeMap,
    io::{Cursor, Read},
};

const FORMULA: usize = 0x0006;
const END_OF_PART: usize = 0x000a;
const SHEET: usize = 0x0085;
const SHORT_NUMBERS: usize = 0x00bd;
const CELL_STYLE: usize = 0x00e0;
const NUMBER: usize = 0x0203;
const SHORT_NUMBER: usize = 0x027e;
const FORMAT: usize = 0x041e;

#[derive(Default)]
pub struct XlsFormats {
    stream: Vec<u8>,
    /// Where each sheet begins in the stream.
    sheet_starts: Vec<usize>,
    /// How many digits each cell style shows at least.
    style_widths: Vec<usize>,
}

impl XlsFormats {
    pub fn read(bytes: &[u8]) -> Option<Self> {
        let mut file = cfb::CompoundFile::open(Cursor::new(bytes)).ok()?;
        let mut stream = Vec::new();
        file.open_stream("/Workbook")
            .ok()?
            .take(bytes.len() as u64)
            .read_to_end(&mut stream)
            .ok()?;

        let mut format_widths = BTreeMap::new();
        let mut sheet_starts = Vec::new();
        let mut style_widths = Vec::new();
        for (kind, data) in records(&stream) {
            match kind {
                FORMAT => {
                    // In UTF-16, a zero byte follows each of the characters that matter here.
                    let code = String::from_utf8_lossy(data.get(5..)?).replace('\0', "");
                    format_widths.insert(word(data, 0)?, padded_width(&code));
                }
                CELL_STYLE => style_widths.push(*format_widths.get(&word(data, 2)?).unwrap_or(&0)),
                SHEET => sheet_starts.push(word(data, 0)? + (word(data, 2)? << 16)),
                _ => {}
            }
        }
        Some(Self { stream, sheet_starts, style_widths })
    }

    /// How many digits the padded cells of a sheet show, by row and column.
    pub fn widths(&self, sheet: usize) -> BTreeMap<(usize, usize), usize> {
        let part = self.sheet_starts.get(sheet).and_then(|start| self.stream.get(*start..));
        let mut widths = BTreeMap::new();
        for (kind, data) in records(part.unwrap_or_default()) {
            let cell_count = match kind {
                FORMULA | NUMBER | SHORT_NUMBER => 1,
                SHORT_NUMBERS => data.len().saturating_sub(6) / 6,
                _ => continue,
            };
            let Some((row, first_column)) = word(data, 0).zip(word(data, 2)) else { continue };
            for cell in 0..cell_count {
                let width = word(data, 4 + 6 * cell).and_then(|style| self.style_widths.get(style));
                if let Some(&width @ 2..) = width {
                    widths.insert((row, first_column + cell), width);
                }
            }
        }
        widths
    }
}

/// Each record's kind and data, up to the end of the workbook's settings or of a sheet.
fn records(mut rest: &[u8]) -> impl Iterator<Item = (usize, &[u8])> {
    std::iter::from_fn(move || {
        let kind = word(rest, 0)?;
        let (data, after) = rest.get(4..)?.split_at_checked(word(rest, 2)?)?;
        rest = after;
        (kind != END_OF_PART).then_some((kind, data))
    })
}

fn word(bytes: &[u8], at: usize) -> Option<usize> {
    Some(usize::from(u16::from_le_bytes(*bytes.get(at..)?.first_chunk()?)))
}
