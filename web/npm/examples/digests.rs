//! Prints a line for each fixture: its path, and the digest of its native run. The `wasm` step passes them to
//! `web/npm/tests/targets.rs`, which has to get the same in a browser.

#[path = "../tests/support/digest.rs"]
mod digest;

use std::{fs, io, path::Path};

const FOLDERS: [&str; 7] =
    ["crossed", "incidents", "misconceptions", "ok", "questions", "truths", "unmet"];

fn main() -> io::Result<()> {
    let timelines = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/timelines");
    for folder in FOLDERS {
        let mut files: Vec<_> = fs::read_dir(timelines.join(folder))?.collect::<Result<_, _>>()?;
        // Another order would make cargo compile the test again.
        files.sort_by_key(fs::DirEntry::file_name);
        for file in files {
            let text = fs::read_to_string(file.path())?;
            println!("{folder}/{} {}", file.file_name().display(), digest::digest(&text));
        }
    }
    Ok(())
}
