//! Builds `<fencelab-timeline>` and `<fencelab-quiz>`, each as one script that has its module and its styles in it.

use crate::{
    bundle::esbuild,
    run::{Outcome, about, run, together},
    wasm::{self, Profile},
};
use std::{fs, path::PathBuf, process::Command};

/// The script of an element.
#[derive(Clone, Copy)]
pub struct Script {
    /// That of its module, and of its entry in the npm package.
    pub name: &'static str,
    /// Has the files `NAME.ts` and `NAME.css`.
    sources: &'static str,
}

pub const TIMELINE: Script = Script { name: wasm::ELEMENT, sources: "web/npm/element" };
pub const QUIZ: Script = Script { name: wasm::QUIZ, sources: "web/npm/element/quiz" };

/// Builds the parts of both scripts.
pub fn build(profile: Profile) -> Outcome {
    wasm::compile_elements(profile)?;
    together(&[TIMELINE, QUIZ], |script| script.finish(profile))
}

impl Script {
    /// Builds its parts from the module as last compiled. This needs no cargo.
    pub fn finish(self, profile: Profile) -> Outcome {
        let Self { name, sources } = self;
        wasm::finish(name, profile)?;
        let folder = self.folder(profile);
        let module = folder.join(format!("{name}_bg.wasm"));
        let text = folder.join("module.txt");
        let bytes = about(&module, fs::read(&module))?;
        about(&text, fs::write(&text, as_ascii(&bytes)))?;

        let style = folder.join("style.txt");
        run(esbuild(&format!("{sources}/{name}.css")).arg(format!("--outfile={}", style.display())))
    }

    /// The command that bundles it, with the parts as last built. That still needs a format and a file.
    pub fn bundler(self, profile: Profile) -> Command {
        let Self { name, sources } = self;
        let folder = self.folder(profile);
        let folder = folder.display();
        let mut bundler = esbuild(&format!("{sources}/{name}.ts"));
        // The quiz's module has all that the element's has, so one module serves both elements of that script.
        bundler
            .arg(format!("--alias:fencelab-element/element.js={folder}/{name}.js"))
            .arg(format!("--alias:fencelab-element/module.txt={folder}/module.txt"))
            .arg(format!(
                "--alias:fencelab-element/style.txt={}/style.txt",
                TIMELINE.folder(profile).display()
            ))
            .arg(QUIZ.alias(profile));
        bundler
    }

    /// Tells the bundler where its parts are.
    pub fn alias(self, profile: Profile) -> String {
        format!("--alias:fencelab-{}={}", self.name, self.folder(profile).display())
    }

    fn folder(self, profile: Profile) -> PathBuf {
        profile.folder().join(self.name)
    }
}

/// Encodes bytes for `web/npm/element/ascii.ts`. A byte below 80 takes one character, and a larger one gets a prefix.
///
/// Base64 mixes neighbouring bytes, so it compresses a quarter worse.
fn as_ascii(bytes: &[u8]) -> Vec<u8> {
    let mut text = Vec::new();
    for byte in bytes {
        if *byte >= 80 {
            text.push(b'(' + byte / 80 - 1);
        }
        text.push(b'+' + byte % 80);
    }
    text
}
