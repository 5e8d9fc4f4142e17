//! Lists the files of this project's course and manual, for `src/content/course.rs` and `src/content/manual.rs`.

use std::{env, fmt::Write, fs, io, path::Path};

const FOLDERS: [&str; 3] = ["lessons", "recipes", "tests/timelines"];
const ENDINGS: [&str; 9] = ["toml", "md", "tl", "py", "java", "sql", "lua", "sh", "txt"];

/// Where the manual's files are. The course has the recipes' readme.
const MANUAL: [&str; 4] = ["docs", "CHANGELOG.md", "CONTRIBUTING.md", "web/npm/package/README.md"];

fn main() -> io::Result<()> {
    let mut list = String::new();
    for folder in FOLDERS {
        println!("cargo::rerun-if-changed=../../{folder}");
        collect(folder, &mut list)?;
    }
    let out = env::var_os("OUT_DIR").unwrap_or_default();
    fs::write(Path::new(&out).join("course.rs"), format!("&[{list}]"))?;

    let mut manual = String::new();
    for path in MANUAL {
        println!("cargo::rerun-if-changed=../../{path}");
        collect_manual(path, &mut manual)?;
    }
    fs::write(Path::new(&out).join("manual.rs"), format!("&[{manual}]"))
}

fn collect_manual(path: &str, list: &mut String) -> io::Result<()> {
    let file = Path::new("../..").join(path);
    if file.is_dir() {
        let mut entries = fs::read_dir(file)?.collect::<io::Result<Vec<_>>>()?;
        entries.sort_by_key(fs::DirEntry::file_name);
        for entry in entries {
            collect_manual(&format!("{path}/{}", entry.file_name().to_string_lossy()), list)?;
        }
    } else if file.extension().is_some_and(|ending| ending == "md" || ending == "png") {
        // Writing to a text never fails.
        let _ = writeln!(
            list,
            "({path:?}, include_bytes!(concat!(env!(\"CARGO_MANIFEST_DIR\"), \"/../../\", {path:?}))),"
        );
    }
    Ok(())
}

fn collect(folder: &str, list: &mut String) -> io::Result<()> {
    let entries = fs::read_dir(Path::new("../..").join(folder))?;
    let mut entries = entries.collect::<io::Result<Vec<_>>>()?;
    entries.sort_by_key(fs::DirEntry::file_name);
    for entry in entries {
        let name = entry.file_name().to_string_lossy().into_owned();
        let path = format!("{folder}/{name}");
        let is_text =
            name == "LICENSE" || ENDINGS.contains(&name.rsplit('.').next().unwrap_or_default());
        if name.starts_with('.') {
            continue;
        } else if entry.path().is_dir() {
            collect(&path, list)?;
        } else if is_text {
            // Writing to a text never fails.
            let _ = writeln!(
                list,
                "({path:?}, {:?}),",
                fs::read_to_string(entry.path())?.replace("\r\n", "\n")
            );
        }
    }
    Ok(())
}
