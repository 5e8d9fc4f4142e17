//! Finds the site's links in a text, and decodes them as `web/loader/link/codec.ts` does. Nothing is fetched: the student's
//! text is in the link.

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use fencelab::{say, text::with_unix_line_ends, wording::Lang};
use flate2::{Decompress, FlushDecompress, Status};
use serde_json::Value;
use std::sync::LazyLock;

/// Maximum size of an unpacked link, in bytes.
const SIZE_MAX: usize = 256 * 1024;

/// The only template literal of the page's own file, escaped as in JSON.
static DICTIONARY: LazyLock<String> = LazyLock::new(|| {
    let source = include_str!("../../../../web/loader/link/dictionary.ts");
    let typical = with_unix_line_ends(source.split('`').nth(1).unwrap_or_default());
    let json = Value::from(typical).to_string();
    json[1..json.len() - 1].to_owned()
});

/// Why a link can't be opened.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum BadLink {
    Version,
    Damaged,
    TooLarge,
    OtherKind,
}

impl BadLink {
    /// The reason in a sentence.
    pub fn why(self, lang: Lang) -> String {
        match self {
            Self::Version => say!(lang,
                zh: "链接来自另一个版本的Fencelab。",
                en: "The link was made by another version of Fencelab."),
            Self::Damaged => say!(lang,
                zh: "链接不完整或者被改动过，请让学生重新复制。",
                en: "The link is incomplete or was changed. Ask for a new copy."),
            Self::TooLarge => {
                say!(lang, zh: "链接里的文本太长。", en: "The link's text is too long.")
            }
            Self::OtherKind => say!(lang,
                zh: "链接里是另一种练习的内容，不是这份作业。",
                en: "The link is to another kind of exercise."),
        }
    }
}

/// What a link holds.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum LinkKind {
    /// Or a program: `#v1.NAME.CODEC.DATA`.
    Timeline,
    /// `#sql1.CODEC.DATA`
    Sql,
}

impl LinkKind {
    /// For an address that has no such link.
    pub fn missing_message(self, lang: Lang) -> String {
        let button = match self {
            Self::Timeline => say!(lang, zh: "复制链接", en: "Copy link"),
            Self::Sql => say!(lang, zh: "分享我的脚本", en: "Share my script"),
        };
        say!(lang,
            zh: "链接里没有作业的内容。学生要用页面上的“{button}”，不能复制地址栏。",
            en: "The link doesn't contain the student's work. They need “{button}” on the page, not the address bar.")
    }
}

pub struct Link<'t> {
    /// The byte at which its `#` stands.
    pub start: usize,
    kind: LinkKind,
    version: &'t str,
    /// From the dot after the version to the end of the line.
    rest: &'t str,
}

impl Link<'_> {
    /// The student's text.
    ///
    /// # Errors
    /// If it can't be opened, or is of another kind.
    pub fn text(&self, wanted: LinkKind) -> Result<String, BadLink> {
        if self.kind != wanted {
            return Err(BadLink::OtherKind);
        }
        if self.version != "1" {
            return Err(BadLink::Version);
        }
        let state = decode(self.rest)?;
        let text = match self.kind {
            LinkKind::Timeline => &state[0],
            LinkKind::Sql => &state["text"],
        };
        text.as_str().map(str::to_owned).ok_or(BadLink::Damaged)
    }
}

/// Each link in a line.
pub fn find(line: &str) -> impl Iterator<Item = Link<'_>> {
    line.match_indices(['#', '%']).filter_map(|(start, _)| {
        // Mail scanners wrap a link in one of their own, and escape its `#`.
        let rest = ["#", "%23"].iter().find_map(|sign| line[start..].strip_prefix(sign))?;
        let (kind, rest) = match rest.strip_prefix("sql") {
            Some(rest) => (LinkKind::Sql, rest),
            None => (LinkKind::Timeline, rest.strip_prefix('v')?),
        };
        let (version, rest) = rest.split_at(rest.bytes().take_while(u8::is_ascii_digit).count());
        let is_link = !version.is_empty() && rest.starts_with('.');
        is_link.then_some(Link { start, kind, version, rest })
    })
}

/// Whether a text has a link of ours, or any web address.
pub fn has_address(text: &str) -> bool {
    text.contains("://") || find(text).next().is_some()
}

/// Decodes `.CODEC.DATA`, perhaps after a name, and ignores what follows.
fn decode(rest: &str) -> Result<Value, BadLink> {
    let is_data = |sign: char| sign.is_ascii_alphanumeric() || "-_".contains(sign);
    // A name may contain dots, and a sentence may end in one.
    let end = rest.find(|sign| !is_data(sign) && !"%.".contains(sign)).unwrap_or(rest.len());
    let at = [".d.", ".r."].iter().filter_map(|codec| rest[..end].rfind(codec)).max();
    let (codec, data) = rest[at.ok_or(BadLink::Damaged)?..].split_at(".d.".len());
    let data = &data[..data.find(|sign| !is_data(sign)).unwrap_or(data.len())];
    let bytes = URL_SAFE_NO_PAD.decode(data).map_err(|_| BadLink::Damaged)?;
    let (packed, sum) = bytes.split_last_chunk().ok_or(BadLink::Damaged)?;
    let json = if codec == ".d." { inflate(packed)? } else { packed.to_vec() };
    if json.len() > SIZE_MAX {
        return Err(BadLink::TooLarge);
    }
    serde_json::from_slice(&json).ok().filter(|_| fletcher(&json) == *sum).ok_or(BadLink::Damaged)
}

/// The buffer never grows, so a small link can't fill the memory.
fn inflate(packed: &[u8]) -> Result<Vec<u8>, BadLink> {
    let mut inflater = Decompress::new(false);
    let mut bytes = vec![0; SIZE_MAX + 1];
    inflater.set_dictionary(DICTIONARY.as_bytes()).map_err(|_| BadLink::Damaged)?;
    let status = inflater.decompress(packed, &mut bytes, FlushDecompress::Finish);
    let size = usize::try_from(inflater.total_out()).unwrap_or(usize::MAX);
    match status {
        _ if size > SIZE_MAX => Err(BadLink::TooLarge),
        Ok(Status::StreamEnd) => Ok(bytes[..size].to_vec()),
        _ => Err(BadLink::Damaged),
    }
}

fn fletcher(bytes: &[u8]) -> [u8; 2] {
    let add = |a: u8, b: u8| u8::try_from((u16::from(a) + u16::from(b)) % 255).unwrap_or_default();
    bytes.iter().fold([0, 0], |[low, high], byte| {
        let low = add(low, *byte);
        [low, add(high, low)]
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use flate2::{Compression, write::DeflateEncoder};
    use std::io::Write;

    fn only(line: &str) -> Option<Result<String, BadLink>> {
        find(line).next().map(|link| link.text(LinkKind::Timeline))
    }

    #[test]
    fn the_links_of_the_page_open_and_no_part_of_one_does() {
        let frozen = include_str!("../../../../web/loader/link/links.frozen.json");
        // One text has half of a surrogate pair, which no Rust string can hold.
        let frozen = frozen.replace("\\ud800", "HALF");
        let frozen: Vec<Value> = serde_json::from_str(&frozen).expect("it is JSON");
        assert!(frozen.len() > 10);
        for case in &frozen {
            let link = case["link"].as_str().expect("a link");
            let text = case["state"]["text"].as_str().expect("a text").to_owned();
            let text = if text.contains("HALF") { Err(BadLink::Damaged) } else { Ok(text) };
            assert_eq!(only(&format!("See (https://a.example/lab/{link}).")), Some(text));
            for end in [link.len() - 1, link.len() - 4, link.len() / 2, 4] {
                assert_eq!(only(&link[..end]), Some(Err(BadLink::Damaged)), "{}", &link[..end]);
            }
        }
        assert_eq!(only("#v2.lab.d.AAAA"), Some(Err(BadLink::Version)));
        assert_eq!(only("#sql1.d.AAAA"), Some(Err(BadLink::OtherKind)));
        assert_eq!(only("#value. 100% #v.1"), None);
    }

    #[test]
    fn a_link_unpacks_to_a_bounded_size() {
        let mut encoder = DeflateEncoder::new(Vec::new(), Compression::fast());
        encoder.write_all(&vec![b'a'; 4 * SIZE_MAX]).expect("nothing fails in memory");
        let data = [encoder.finish().expect("nothing fails in memory"), vec![0, 0]].concat();
        let link = format!("#v1.lab.d.{}", URL_SAFE_NO_PAD.encode(data));
        assert_eq!(only(&link), Some(Err(BadLink::TooLarge)));
    }
}
