//! Recognises a name in an old table that was read in another encoding than today, such as `Nez` for `Núñez`.
//! Both readings come from the same bytes, so a classmate's name never matches.

use super::grade_table::GradeRow;
use crate::words::composed;
use encoding_rs::Encoding;
use std::collections::{BTreeMap, BTreeSet};

/// What the detector can answer, and so what any release may have read a file in. GB18030 can write all that GBK reads.
const ENCODINGS: &str = "utf-8 gb18030 big5 euc-jp euc-kr shift_jis ibm866 koi8-u iso-8859-2 iso-8859-4 \
    iso-8859-5 iso-8859-6 iso-8859-7 iso-8859-8 iso-8859-13 windows-874 windows-1250 windows-1251 \
    windows-1252 windows-1253 windows-1254 windows-1255 windows-1256 windows-1257 windows-1258";

/// The bytes from 0x80 on in code page 437, which only names in zips are read in.
const IBM437: &str = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐\
    └┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u{a0}";

/// The old rows, with each `who`, `id` and `name` as today's rows spell it.
pub fn as_today(old_rows: &[GradeRow], rows: &[GradeRow]) -> Vec<GradeRow> {
    let old_names = names(old_rows);
    let new_names = names(rows);
    // A name that both tables have is that student's own, and no spelling of another's.
    let mut by_bytes: BTreeMap<Vec<u8>, BTreeSet<&str>> = BTreeMap::new();
    for name in new_names.difference(&old_names) {
        for bytes in encoded(name) {
            by_bytes.entry(bytes).or_default().insert(name);
        }
    }

    let mut todays = BTreeMap::new();
    for old in old_names.difference(&new_names) {
        let matches = encoded(old).into_iter().filter_map(|bytes| by_bytes.get(&bytes));
        let matches: BTreeSet<&str> = matches.flatten().copied().collect();
        if let [only] = Vec::from_iter(matches)[..] {
            todays.insert(*old, only);
        }
    }

    let mut respelt = old_rows.to_vec();
    for cell in respelt.iter_mut().flat_map(|row| [&mut row.who, &mut row.id, &mut row.name]) {
        if let Some(today) = todays.get(cell.as_str()) {
            (*today).clone_into(cell);
        }
    }
    respelt
}

/// Whether a release seems to have garbled a download's names, given those under which it found work, and we do.
///
/// Up to 0.2.0, two high bytes in a row, as in Núñez or 陳怡君, made a text GBK. A table that has work under such a
/// name doesn't come from that mistake.
pub fn were_garbled(old_names: &BTreeSet<&str>, new_names: &BTreeSet<&str>) -> bool {
    let has_pair = |name: &str, is_high: fn(char) -> bool| {
        name.split(|letter| !is_high(letter)).any(|run| run.chars().count() > 1)
    };
    let may_be_high = |letter: char| !letter.is_ascii();
    // In a zip, the á of Ibáñez has a low byte.
    let is_surely_high = |letter: char| ibm437_byte(letter).is_none_or(|byte| byte >= 0xa1);

    new_names.difference(old_names).any(|name| has_pair(name, may_be_high))
        && !old_names.iter().any(|name| has_pair(name, is_surely_high))
}

/// The cells that name students, as far as they depend on an encoding.
fn names(rows: &[GradeRow]) -> BTreeSet<&str> {
    let cells = rows.iter().flat_map(|row| [&*row.who, &*row.id, &*row.name]);
    cells.filter(|cell| !cell.is_ascii()).collect()
}

/// The bytes of a name in each encoding that has all its characters.
fn encoded(name: &str) -> Vec<Vec<u8>> {
    let name = composed(name);
    let mut all = Vec::from_iter(name.chars().map(ibm437_byte).collect::<Option<Vec<u8>>>());
    for encoding in ENCODINGS.split(' ').filter_map(|label| Encoding::for_label(label.as_bytes())) {
        let (bytes, _, lacks_characters) = encoding.encode(&name);
        if !lacks_characters {
            all.push(bytes.into_owned());
        }
    }
    all
}

fn ibm437_byte(character: char) -> Option<u8> {
    let characters = ('\0'..='\x7f').chain(IBM437.chars());
    characters.zip(0..=u8::MAX).find(|(own, _)| *own == character).map(|(_, byte)| byte)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_tables_have_no_typo() {
        assert!(ENCODINGS.split(' ').all(|label| Encoding::for_label(label.as_bytes()).is_some()));
        assert_eq!(['a', 'ü', 'ñ', '\u{a0}'].map(ibm437_byte), [0x61, 0x81, 0xa4, 0xff].map(Some));
    }
}
