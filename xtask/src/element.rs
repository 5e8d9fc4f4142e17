//! Builds `<fencelab-timeline>` as one script that has its module and its styles in it.

use crate::{
    bundle::esbuild,
    run::{Outcome, about, run},
    wasm::{self, ELEMENT, Profile},
};
use std::{
    fs,
    path::{Path, PathBuf},
};

/// Builds the script's parts.
pub fn build(profile: Profile) -> Outcome {
    wasm::build_element(profile)?;
    let folder = folder(profile);
    let module = folder.join("element_bg.wasm");
    let text = folder.join("module.txt");
    about(&text, fs::write(&text, as_ascii(&about(&module, fs::read(&module))?)))?;
    let style = folder.join("style.txt");
    run(esbuild("web/element/element.css").arg(format!("--outfile={}", style.display())))
}

/// Writes the script in one of esbuild's formats, with the parts as last built.
pub fn bundle(profile: Profile, format: &str, out: &Path) -> Outcome {
    run(esbuild("web/element/element.ts")
        .arg(format!("--format={format}"))
        .arg(format!("--alias:fencelab-element={}", folder(profile).display()))
        .arg(format!("--outfile={}", out.display())))
}

fn folder(profile: Profile) -> PathBuf {
    profile.folder().join(ELEMENT)
}

/// Bytes as ASCII, which `web/element/module.ts` reads: a digit of base 80 and, for a byte from 80 on, a character for its
/// eighties in front of it. Base64 would hide the bytes' borders from a host's compression, and make the download a quarter larger.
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
