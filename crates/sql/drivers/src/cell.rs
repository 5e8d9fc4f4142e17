//! Servers send numbers as text.

use fencelab_sql::Value;

/// A float holds so many digits exactly.
const FLOAT_DIGITS: usize = 15;

/// A cell of a numeric column. One that no number of ours holds stays a text, and loses nothing.
pub(crate) fn number(text: &str) -> Value {
    if let Ok(number) = text.parse() {
        return Value::Integer(number);
    }
    let significant = if text.contains('.') { text.trim_end_matches('0') } else { text };
    let digits = significant.bytes().filter(u8::is_ascii_digit).count();
    match text.parse::<f64>() {
        Ok(number) if number.is_finite() && digits <= FLOAT_DIGITS => Value::Real(number.to_bits()),
        _ => Value::Text(text.to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_digit_is_lost() {
        for (text, literal) in [
            ("-7", "-7"),
            ("0.10", "0.1"),
            ("100.000000000000000000", "100.0"),
            ("100.100000000000000000", "100.1"),
            ("18446744073709551615", "'18446744073709551615'"),
            ("0.123456789012345678", "'0.123456789012345678'"),
            ("NaN", "'NaN'"),
        ] {
            assert_eq!(number(text).to_string(), literal);
        }
    }
}
