//! Takes statements and commands from the lessons and recipes, so that what runs is what readers see.

use fencelab_test_servers::system::{recipe, recipe_text};
use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};
use toml::{Table, Value};

fn lessons() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons")
}

/// The text of a file in `lessons/`.
pub fn text(file: &str) -> String {
    fs::read_to_string(lessons().join(file)).expect(file)
}

/// A page's `lesson.toml` and, if it has one, its `former.toml`.
pub fn settings(folder: &str) -> Vec<Table> {
    let files = ["lesson.toml", "former.toml"].map(|name| format!("{folder}{name}"));
    let present = files.iter().filter(|file| lessons().join(file).is_file());
    present.map(|file| text(file).parse().expect(file)).collect()
}

/// The Markdown files in a folder of `lessons/` and below. `folder` is empty, or ends in a slash.
pub fn all(folder: &str) -> Vec<String> {
    let mut files = Vec::new();
    for entry in fs::read_dir(lessons().join(folder)).expect(folder).flatten() {
        let name = format!("{folder}{}", entry.file_name().display());
        if entry.path().is_dir() {
            files.extend(all(&format!("{name}/")));
        } else if name.ends_with(".md") {
            files.push(name);
        }
    }
    files
}

/// A page's code blocks in this language, such as `sql`.
pub fn blocks(file: &str, language: &str) -> Vec<String> {
    // A slide's block is in a quote.
    let text = text(file).replace("\n> ", "\n");
    let blocks = text.split("```").skip(1).step_by(2);
    blocks.filter_map(|it| Some(it.strip_prefix(language)?.trim().to_owned())).collect()
}

/// The block of a lesson that contains this word. It has to be the same in Chinese and English.
pub fn block(lesson: &str, language: &str, word: &str) -> String {
    let [zh, en] = ["zh", "en"].map(|lang| {
        let blocks = blocks(&format!("{lesson}/{lang}.md"), language);
        blocks.into_iter().find(|block| block.contains(word)).expect(word)
    });
    assert_eq!(zh, en);
    en
}

/// The code of a wrong claim, without and with its fix.
pub struct Listings {
    pub wrong: String,
    pub fixed: String,
}

/// The listings of the claim with this id, in one language.
pub fn listings(question: &str, lang: &str) -> Listings {
    let mut files = all("").into_iter().filter_map(|page| {
        let folder = page.strip_suffix("en.md")?;
        Some(text(&format!("{folder}lesson.toml")))
    });
    let lesson = files.find(|file| file.contains(&format!("id = \"{question}\"")));
    let lesson: Table = lesson.expect(question).parse().expect(question);

    let quizzes = lesson["quiz"].as_array().expect(question);
    let mut items = quizzes.iter().filter_map(|quiz| quiz["items"].as_array()).flatten();
    let claim = items.find(|item| item["id"].as_str() == Some(question)).expect(question);
    let code = |table: &Value| {
        let words = table.get("code").map(|code| code.get(lang).unwrap_or(code));
        words.and_then(Value::as_str).unwrap_or_default().to_owned()
    };
    Listings { wrong: code(claim), fixed: code(&claim["fix"]) }
}

/// The command that pages show below a recipe.
pub fn call(path: &str) -> String {
    let text = recipe_text(path);
    text.lines().find_map(|line| line.split_once(" Call: ")).expect(path).1.to_owned()
}

/// Runs commands in a folder of `recipes/`, and returns what they print. They have to succeed.
pub fn shell(folder: &str, commands: &str) -> String {
    let output = Command::new("sh").args(["-ec", commands]).current_dir(recipe(folder)).output();
    let output = output.expect("there is a shell");
    assert!(output.status.success(), "{commands}: {output:?}");
    String::from_utf8_lossy(&output.stdout).trim().to_owned()
}

/// Runs a script of `tests/servers/levels/`, which can import the levels' helpers. Returns what it prints. It has to succeed.
pub fn python(script: &str, arguments: &[&str]) -> String {
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("suite/levels").join(script);
    // The libraries are Debian's, which another Python wouldn't find.
    let mut python = Command::new("/usr/bin/python3");
    python.arg("-B").arg(script).args(arguments).env("PYTHONPATH", lessons().join("levels"));
    let output = python.output().expect("it's installed");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).trim().to_owned()
}
