//! `fmt`: formats timelines.

use crate::{Answer, UNMET, UNREADABLE, files, report, sql};
use fencelab::{program::Document, wording::Lang};
use std::path::{Path, PathBuf};

/// Rewrites files in place, as UTF-8. With `check`, only names those that would change, and fails on errors. Anything that isn't a
/// file on disk goes to standard output.
pub fn files(files: &[PathBuf], check: bool, lang: Lang) -> Answer {
    let mut answer = Answer::new(String::new(), 0);
    for file in files {
        let done =
            files::bytes(file, lang).and_then(|bytes| one(file, &bytes, check, &mut answer, lang));
        if let Err(error) = done {
            answer.err += Answer::failure(error).err;
            answer.status = UNREADABLE;
        }
    }
    answer
}

fn one(
    file: &Path,
    bytes: &[u8],
    check: bool,
    answer: &mut Answer,
    lang: Lang,
) -> Result<(), String> {
    let text = files::unicode_text(file, bytes, lang)?;
    sql::refuse(file, &text, lang)?;
    let document = Document::parse(&text);
    if !document.is_readable() {
        answer.err += report::diagnostics(&document, file, lang);
    }

    let neat = Document::format(&text);
    if check {
        if neat.as_bytes() != bytes {
            answer.out += format!("{}\n", files::name(file)).as_str();
            answer.status = answer.status.max(UNMET);
        }
        // A line with an error is never changed, so it would pass as formatted.
        if !document.is_readable() {
            answer.status = UNREADABLE;
        }
    } else if files::is_standard_input(file) || !file.is_file() {
        answer.out += neat.as_str();
    } else if neat.as_bytes() != bytes {
        files::write(file, &neat, lang)?;
    }
    Ok(())
}
