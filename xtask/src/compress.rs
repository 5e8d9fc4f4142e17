//! Compresses a site's files as hosts do.

use crate::{
    run::{Outcome, about, program, run, target},
    stamp::sorted,
};
use std::{
    collections::BTreeMap,
    path::{Path, PathBuf},
};

#[derive(Clone, Copy)]
pub enum Format {
    Brotli,
    Gzip,
}

impl Format {
    fn extension(self) -> &'static str {
        match self {
            Self::Brotli => "br",
            Self::Gzip => "gz",
        }
    }
}

/// The site's files, as paths below `site`. Compressed files are left out: the SCORM zips alone would take minutes.
pub fn compressible_files(site: &Path) -> Outcome<Vec<String>> {
    let name =
        |file: &PathBuf| file.strip_prefix(site).unwrap_or(file).to_string_lossy().into_owned();
    let mut names: Vec<String> = files(site)?.iter().map(name).collect();
    names.retain(|name| ![".br", ".gz", ".zip"].iter().any(|ending| name.ends_with(ending)));
    Ok(names)
}

/// Puts a brotli copy beside each file, which our server then sends instead.
pub fn add_brotli_copies(site: &Path) -> Outcome {
    write_copies(Format::Brotli, site, site, &compressible_files(site)?)
}

/// The compressed size of each of these files, in bytes.
pub fn sizes(format: Format, site: &Path, names: &[String]) -> Outcome<BTreeMap<String, usize>> {
    let out = target().join("packed");
    write_copies(format, site, &out, names)?;
    let size = |name: &String| {
        let copy = out.join(format!("{name}.{}", format.extension()));
        let bytes = about(&copy, copy.metadata())?.len();
        Ok((name.clone(), usize::try_from(bytes).unwrap_or(usize::MAX)))
    };
    names.iter().map(size).collect()
}

fn write_copies(format: Format, site: &Path, out: &Path, names: &[String]) -> Outcome {
    run(program("node").args(["xtask/pack.mjs", format.extension()]).args([site, out]).args(names))
}

fn files(folder: &Path) -> Outcome<Vec<PathBuf>> {
    let mut all = Vec::new();
    for path in sorted(folder)? {
        match path.is_dir() {
            true => all.extend(files(&path)?),
            false => all.push(path),
        }
    }
    Ok(all)
}
