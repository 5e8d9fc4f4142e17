//! Generates the files that describe serialised Rust data, for the package and for the pages' scripts, and tests that they're current.

use crate::{
    explore::view::ExploredView,
    machines::{LockRefusal, LockState, StoreRefusal},
    text::Units,
    view::{FlipView, ParsedView, RunView},
};
use fencelab::{
    edit::drag::Handle,
    sim::EventKind,
    store::Policy,
    timeline::{Code, Edit},
};
use fencelab_lesson::question::{Credit, Question};
use fencelab_playground::PageEvent;
use std::{collections::BTreeSet, fs, path::Path};
use ts_rs::{Config, TS, TypeVisitor};

const UPDATE: &str = "UPDATE=1 cargo test --workspace --lib types::generate";

/// Declares each type that it visits, and all types that those refer to, once each.
#[derive(Default)]
struct Declarations {
    names: BTreeSet<String>,
    pending: Vec<String>,
}

impl TypeVisitor for Declarations {
    fn visit<T: TS + 'static + ?Sized>(&mut self) {
        let config = Config::new();
        // A type without a path is built in, such as a number or a list.
        if T::output_path().is_none() || !self.names.insert(T::ident(&config)) {
            return;
        }
        let docs = T::docs().map(|docs| comment(&docs) + "\n").unwrap_or_default();
        self.pending.push(format!("{docs}export {}\n", lay_out(&T::decl(&config))));
        T::visit_dependencies(self);
    }
}

impl Declarations {
    /// The text of a file with the declarations since the last one.
    fn take_file(&mut self) -> String {
        let mut declarations = std::mem::take(&mut self.pending);
        // ts-rs visits a type's dependencies in another order after each compilation.
        declarations
            .sort_by_key(|text| text.split_once("export type").map(|(_, rest)| rest.to_owned()));
        format!(
            "// Generated from Rust. To update it, run: {UPDATE}\n\n{}",
            declarations.join("\n")
        )
    }
}

/// Puts the first paragraph of a comment on one line, without rustdoc's links. Later paragraphs are about Rust.
fn comment(block: &str) -> String {
    let lines = block.lines().map(|line| line.trim_start_matches(['/', '*', ' ']));
    let paragraph: Vec<&str> =
        lines.skip_while(|line| line.is_empty()).take_while(|line| !line.is_empty()).collect();
    let mut text = paragraph.join(" ");
    while let Some((before, rest)) = text.split_once("`](") {
        let after = rest.split_once(')').map_or("", |(_, after)| after);
        text = format!("{before}`]{after}");
    }
    let words: Vec<String> = text
        .split(' ')
        .map(
            |word| if word.contains("[`") { word.replace(['[', ']'], "") } else { word.to_owned() },
        )
        .collect();
    format!("/** {} */", words.join(" "))
}

/// Gives each variant and each property with a comment a line of its own.
fn lay_out(declaration: &str) -> String {
    let mut text = String::new();
    let mut rest = declaration;
    while let Some((code, from_comment)) = rest.split_once("\n/**") {
        let (block, after) = from_comment.split_once("*/\n").expect("a comment ends");
        text += &format!("{}\n    {} ", code.trim_end(), comment(block));
        rest = after;
    }
    text += rest;
    // ts-rs describes JSON, but our objects have `undefined` for `None`.
    text.replace(" | null", " | undefined").replace(" | {", "\n  | {")
}

/// The types of the pages' scripts. They aren't published, so they share no names with the package's.
fn for_scripts() -> String {
    let mut declarations = Declarations::default();
    declarations.visit::<Question<String>>();
    declarations.visit::<Credit>();
    declarations.visit::<PageEvent>();
    declarations.take_file()
}

/// Each file's path from this crate, and its text.
fn generate() -> [(&'static str, String); 5] {
    let mut declarations = Declarations::default();
    declarations.visit::<LockRefusal>();
    declarations.visit::<LockState>();
    declarations.visit::<Policy>();
    declarations.visit::<StoreRefusal>();
    let machines = declarations.take_file();

    // First, so that it takes the name `Span`: the core's span counts bytes.
    declarations.visit::<Units>();
    declarations.visit::<ParsedView>();
    declarations.visit::<Edit>();
    declarations.visit::<Handle>();
    let codes = Code::ALL.map(|code| format!("\n  | \"{code}\"")).concat();
    declarations
        .pending
        .push(format!("/** What is wrong in a text. */\nexport type DiagnosticCode ={codes};\n"));
    let text = declarations.take_file();

    declarations.visit::<RunView>();
    declarations.visit::<EventKind>();
    declarations.visit::<FlipView>();
    let run = declarations.take_file();

    declarations.visit::<ExploredView>();
    let explore = declarations.take_file();
    [
        ("types/machines.d.ts", machines),
        ("types/text.d.ts", text),
        ("types/run.d.ts", run),
        ("types/explore.d.ts", explore),
        ("../loader/generated.d.ts", for_scripts()),
    ]
}

#[test]
fn the_types_are_those_of_the_rust_data() {
    for (name, generated) in generate() {
        let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(name);
        if std::env::var_os("UPDATE").is_some() {
            fs::write(&file, &generated).expect("the file can be written");
        }
        let committed = fs::read_to_string(&file).expect("the file is there");
        assert!(committed == generated, "{name} is out of date. Run: {UPDATE}");
    }
}
