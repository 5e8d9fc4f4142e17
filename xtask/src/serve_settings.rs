//! How `serve` calls cargo, and which files that compiles.

use crate::{
    run::{Outcome, about, root, target},
    stamp::Stamp,
};
use std::path::PathBuf;

/// Cargo's argument that turns optimisation off.
const UNOPTIMISED: &str = "--config=xtask/serve.toml";

/// The files and folders that are compiled into the site's modules, or into the program that makes pages.
pub const COMPILED: [&str; 12] = [
    "Cargo.toml",
    "sql",
    "src",
    "web/bindings",
    "web/lesson",
    "web/modules",
    "web/picture",
    "web/playground",
    "web/site",
    // Exported pictures have these styles compiled in.
    "web/styles/dark.css",
    "web/styles/diagram.css",
    "web/styles/light.css",
];

/// Cargo's arguments for all that `serve` compiles, and for the WebAssembly tests.
///
/// An incremental build takes over a third longer the first time, and pays only when Rust is edited. Most people who start
/// `serve` never do that, so the builds become incremental with the first edit.
pub fn arguments() -> Outcome<[String; 2]> {
    let sources = COMPILED.map(|path| root().join(path));
    let stamp = Stamp::new("serve-sources", &sources.each_ref().map(PathBuf::as_path))?;
    let has_built = target().join("xtask/serve-has-built");
    let is_incremental = has_ever_changed(&stamp, !has_built.exists())?;
    about(&has_built, std::fs::write(&has_built, ""))?;
    Ok([UNOPTIMISED.to_owned(), format!("--config=profile.dev.incremental={is_incremental}")])
}

/// Whether the stamp's inputs have been different at any call since the first build.
fn has_ever_changed(stamp: &Stamp, is_first_build: bool) -> Outcome<bool> {
    if is_first_build {
        stamp.set()?;
    }
    if stamp.is_fresh(&[]) {
        return Ok(false);
    }
    // Without its stamp, an edit still counts after it has been undone.
    stamp.clear()?;
    Ok(true)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn builds_stay_incremental_after_an_edit_even_if_that_is_undone() {
        let source = target().join("serve-settings-test.rs");
        let is_incremental = |text: &str, is_first_build| {
            std::fs::write(&source, text).expect("the target folder is there");
            let stamp = Stamp::new("serve-settings-test", &[&source]).expect("it can be read");
            has_ever_changed(&stamp, is_first_build).expect("the stamp can be written")
        };
        assert!(!is_incremental("cloned", true));
        assert!(!is_incremental("cloned", false));
        assert!(is_incremental("edited", false));
        assert!(is_incremental("cloned", false));
    }
}
