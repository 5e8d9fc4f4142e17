//! Rust programs that were written for earlier releases still compile and run (docs/contributing/testing.md).

#[path = "../compat/334499e7/program.rs"]
mod release_334499e7;
#[path = "../compat/346db866/program.rs"]
mod release_346db866;
#[path = "../compat/64b823dc/program.rs"]
mod release_64b823dc;
#[path = "../compat/6db2e749/program.rs"]
mod release_6db2e749;
#[path = "../compat/8885458/program.rs"]
#[expect(deprecated, reason = "the old names have to work, and to warn")]
mod release_8885458;
#[path = "../compat/aae5069/program.rs"]
mod release_aae5069;
#[path = "../compat/b0b87db/program.rs"]
mod release_b0b87db;
#[path = "../compat/c7b2835c/program.rs"]
mod release_c7b2835c;
