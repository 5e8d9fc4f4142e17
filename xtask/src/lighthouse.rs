//! Measures the pages with Lighthouse, as a phone on a slow network loads them.

use crate::{
    compress,
    run::{Outcome, clear, program, run, target},
    site::Site,
    speed,
};
use std::path::Path;

/// Builds the site as a host would serve it, with its address known and every file compressed, and
/// measures it. Fails if a page misses a goal of the design.
pub fn measure(other: Option<&Path>) -> Outcome {
    let out = target().join("web/hosted");
    let address = fencelab_server::start(&out, 0)?;
    Site { out: out.clone(), base: format!("{address}/"), ..Site::default() }.build()?;
    compress::add_brotli_copies(&out)?;
    // A copy, since the compressed files go beside the others.
    let copy = target().join("web/other");
    if let Some(other) = other {
        clear(&copy)?;
        run(program("cp").arg("-R").arg(std::path::absolute(other)?.join(".")).arg(&copy))?;
        compress::add_brotli_copies(&copy)?;
    }
    run(&mut speed::bench("lighthouse", &address, other.map(|_| copy.as_path()))?)
}
