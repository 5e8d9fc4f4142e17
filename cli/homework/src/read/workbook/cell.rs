//! A cell's value as text, so that ids keep their digits and dates their order.

use crate::words::is_number;
use calamine::{Data, ExcelDateTime};
use fencelab::text::with_unix_line_ends;

/// Excel keeps 15 digits of a number, and turns the others into zeros.
const EXACT_DIGITS: usize = 15;

pub fn cell_text(value: &Data, width: usize) -> String {
    match value {
        Data::String(text) => with_unix_line_ends(text),
        Data::Int(_) | Data::Float(_) => number_text(value.to_string(), width),
        Data::DateTime(time) if time.is_datetime() => time_text(time),
        Data::Error(_) => String::new(),
        _ => value.to_string(),
    }
}

/// How many digits a number format such as `0000000` shows at least. `_` and `;` begin a gap and
/// the format of negative numbers.
pub fn padded_width(format: &str) -> usize {
    let zeros = format.split(['_', ';']).next().unwrap_or_default();
    if zeros.bytes().all(|sign| sign == b'0') { zeros.len() } else { 0 }
}

/// An id keeps all its digits, and the zeros that its format puts in front.
fn number_text(digits: String, width: usize) -> String {
    if !is_number(&digits) {
        return digits;
    }
    // Students may share a rounded id. In Excel's own spelling, it matches nobody.
    if digits.len() > EXACT_DIGITS && digits.ends_with('0') {
        return format!("{}.{}E+{}", &digits[..1], &digits[1..EXACT_DIGITS], digits.len() - 1);
    }
    "0".repeat(width.saturating_sub(digits.len())) + &digits
}

/// With the year first, a date has only one reading, however the workbook shows it.
fn time_text(time: &ExcelDateTime) -> String {
    let (year, month, day, hour, minute, second, _) = time.to_ymd_hms_milli();
    let date = format!("{year}-{month:02}-{day:02}");
    let clock = format!("{hour:02}:{minute:02}:{second:02}");
    if time.as_f64() < 1.0 { clock } else { format!("{date} {clock}") }
}
