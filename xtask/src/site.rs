//! Builds the site: modules, bundles and pages, in a folder that any static host can serve.

use crate::{
    bundle,
    run::{Outcome, built, own_program, root, run, target},
    source,
    wasm::{self, Profile},
};
use std::{path::PathBuf, process::Command};

/// The program that writes the pages.
pub const WRITER: &str = "fencelab-site";

/// A site to build.
pub struct Site {
    /// The output folder.
    pub out: PathBuf,
    /// Where it will be hosted: `/folder/` or `https://host/folder/`.
    pub base: String,
    /// The address of its source code, if that isn't git's remote.
    pub source: Option<String>,
    pub profile: Profile,
}

impl Default for Site {
    /// The site that the tests use.
    fn default() -> Self {
        let (out, base) = (target().join("site"), "/".to_owned());
        Self { out, base, source: None, profile: Profile::Release }
    }
}

impl Site {
    /// Builds the site. The old one stays until the new one is complete.
    pub fn build(&self) -> Outcome {
        build_bundle(self.profile)?;
        own_program(WRITER)?;
        self.write()
    }

    /// Writes the pages, with the bundle and the program as last built.
    pub fn write(&self) -> Outcome {
        let mut command = writer(self.profile, self.source.clone());
        command.arg("--out").arg(std::path::absolute(&self.out)?).args(["--base", &self.base]);
        if self.profile == Profile::Dev {
            command.arg("--live");
        }
        run(&mut command)
    }
}

/// Builds all that pages load, without the pages.
pub fn build_bundle(profile: Profile) -> Outcome {
    wasm::build_for_site(profile)?;
    bundle::all(profile)
}

/// The program that writes the pages, as last built, with its inputs. `source` is as in [`Site`].
pub fn writer(profile: Profile, source: Option<String>) -> Command {
    let mut command = built(WRITER);
    command.arg("--lessons").arg(root().join("lessons"));
    command.arg("--bundle").arg(bundle::folder(profile));
    if let Some(source) = source.or_else(source::of_remote) {
        command.args(["--source", &source]);
    }
    command
}
