//! `fencelab-bindgen RAW FOLDER NAME` turns cargo's module RAW into NAME.js, NAME.d.ts and NAME_bg.wasm.
//!
//! It isn't a part of `xtask`, because `serve` couldn't answer until this is compiled.

use std::process::ExitCode;
use wasm_bindgen_cli_support::Bindgen;

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [raw, folder, name] = arguments.as_slice() else {
        eprintln!("Usage: fencelab-bindgen RAW FOLDER NAME");
        return ExitCode::from(2);
    };
    let mut bindgen = Bindgen::new();
    bindgen.input_path(raw).out_name(name).omit_default_module_path(true).typescript(true);
    match bindgen.web(true).and_then(|bindgen| bindgen.generate(folder)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("{raw}: {error:#}");
            ExitCode::FAILURE
        }
    }
}
