//! Generates each `notices.txt`: the licences of all that's in the site, the npm package and
//! the command. They're committed, so building and installing only copy them.

mod component;
mod crates;
mod npm;
mod rust;
mod text;
mod upstream;

use crate::{
    release,
    run::{Failure, Outcome, about, root},
    setup::WASM,
    wasm,
};
use component::{Component, read};
use std::{fs, path::Path};

/// The notices of the npm package, relative to the root.
pub const PACKAGE: &str = "web/npm/notices.txt";
const SITE: &str = "web/site/notices.txt";
const COMMAND: &str = "cli/notices.txt";

/// Writes the files.
pub fn write() -> Outcome {
    for (name, text) in generate()? {
        let file = root().join(name);
        about(&file, fs::write(&file, text))?;
    }
    Ok(())
}

/// Fails if a file is missing, or isn't what [`write()`] would write.
pub fn check() -> Outcome {
    for (name, text) in generate()? {
        compare(&root().join(name), &text)?;
    }
    Ok(())
}

fn compare(file: &Path, expected: &str) -> Outcome {
    if fs::read_to_string(file).is_ok_and(|text| text == expected) {
        return Ok(());
    }
    let file = file.display();
    Err(Failure(format!("{file} is out of date: run `cargo xtask notices`, and commit the result")))
}

/// Each file's name and text.
fn generate() -> Outcome<[(&'static str, String); 3]> {
    let mut everywhere = rust::standard_library()?;
    everywhere.push(fencelab()?);
    let (of_tests, scripts): (Vec<_>, Vec<_>) = npm::bundled()?
        .into_iter()
        .partition(|script| crate::npm::TEST_DEPENDENCIES.contains(&script.name.as_str()));

    let mut site = everywhere.clone();
    site.extend(crates::linked(&wasm::packages(), &[WASM])?);
    site.extend(scripts.clone());
    site.extend(upstream::in_sqlite_wasm()?);

    let mut package = everywhere;
    let bindings = ["--package=fencelab-bindings", "--features=draw"];
    let bindings = [bindings, wasm::ELEMENT_PACKAGES].concat();
    package.extend(crates::linked(&bindings, &[WASM])?);
    package.extend(scripts.into_iter().filter(|script| script.name == crate::npm::DEPENDENCY));
    package.extend(of_tests);

    // The command contains the site's scripts and modules.
    let mut command = site.clone();
    command.extend(crates::linked(&["--package=fencelab-cli"], &release::TARGETS)?);
    command.extend(upstream::in_command()?);

    Ok([
        (SITE, text::render(site)),
        (PACKAGE, text::render(package)),
        (COMMAND, text::render(command)),
    ])
}

fn fencelab() -> Outcome<Component> {
    Ok(Component {
        name: "Fencelab".to_owned(),
        version: None,
        licence: env!("CARGO_PKG_LICENSE").to_owned(),
        source: None,
        texts: vec![read(&root().join("LICENSE-MIT"))?, component::apache()?],
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stale_or_missing_file_fails() {
        let file = root().join(SITE);
        let text = read(&file).expect("it's committed");
        assert!(compare(&file, &text).is_ok());
        assert!(compare(&file, &format!("{text}one more crate\n")).is_err());
        assert!(compare(&file.with_extension("missing"), "").is_err());
    }

    #[test]
    fn each_product_has_the_notices_of_what_it_contains() {
        let [site, package, command] =
            [SITE, PACKAGE, COMMAND].map(|name| read(&root().join(name)).expect("it's committed"));
        for (words, expected) in [
            ("The Rust Project Developers", [true, true, true]),
            ("UNICODE LICENSE V3", [true, true, true]),
            ("Arjun Barrett", [true, true, true]),
            ("\nyew ", [true, true, true]),
            ("May you do good and not evil", [true, false, true]),
            ("Emscripten authors", [true, false, true]),
            ("Mozilla Public License Version 2.0", [false, false, true]),
            ("K.Kosako", [false, false, true]),
            ("WHATWG", [false, false, true]),
            ("\nwindows-sys ", [false, false, true]),
            ("\nproptest ", [false, false, false]),
        ] {
            let found = [&site, &package, &command].map(|text| text.contains(words));
            assert_eq!(found, expected, "{words}");
        }
    }
}
