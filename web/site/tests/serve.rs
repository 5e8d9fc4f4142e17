//! The server of `cargo xtask serve`, on a small course that changes while it runs.

#![cfg(test)]

use std::{
    fs,
    io::{BufRead, BufReader, Read, Write},
    net::TcpStream,
    path::Path,
    process::{Child, Command, Stdio},
    sync::mpsc::{self, Receiver},
    thread,
    time::Duration,
};
use tempfile::TempDir;

const PROSE: &str = "lessons/01-a/en.md";
const SETTINGS: &str = "lessons/01-a/lesson.toml";
const PAGE: &str = "en/01-a/index.html";

/// How long to wait for a line, so that a server that says nothing fails a test instead of holding it.
const PATIENCE: Duration = Duration::from_secs(60);

/// Saves in one step, so that the server sees one change.
fn save(course: &Path, name: &str, text: &str) {
    let file = course.join(name);
    let draft = course.join("draft");
    fs::create_dir_all(file.parent().expect("a folder")).expect("made");
    fs::write(&draft, text).expect("written");
    fs::rename(draft, file).expect("renamed");
}

fn course() -> TempDir {
    let course = TempDir::new().expect("a temporary folder");
    let words = r#"{ zh = "甲", en = "A" }"#;
    let settings = format!("title = {words}\ndescription = {words}\n[timelines]\none = 'one.tl'\n");
    for (name, text) in [
        (SETTINGS, settings.as_str()),
        (PROSE, "First words.\n\n{{timeline one}}\n"),
        ("lessons/01-a/zh.md", "开头。\n\n{{timeline one}}\n"),
        ("lessons/01-a/one.tl", "lock L\nstore S accepts any\nA acquire\nA write \"old\"\n"),
        ("bundle/assets.json", r#"{ "script": "assets/m.js", "style": "assets/s.css" }"#),
        ("bundle/assets/m.js", "// script"),
        ("bundle/reload.js", "// reloads"),
    ] {
        save(course.path(), name, text);
    }
    course
}

fn writer(course: &Path) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_fencelab-site"));
    command.current_dir(course).args(["--lessons", "lessons", "--bundle", "bundle"]);
    command
}

struct Server {
    course: TempDir,
    process: Child,
    output: Receiver<String>,
    host: String,
}

impl Server {
    fn start() -> Self {
        let course = course();
        let (reader, output) = std::io::pipe().expect("a pipe");
        let process = writer(course.path())
            .args(["--serve", "0"])
            .stdin(Stdio::piped())
            .stdout(output.try_clone().expect("a second end"))
            .stderr(output)
            .spawn()
            .expect("it starts");
        let (sender, output) = mpsc::channel();
        let mut lines = BufReader::new(reader).lines().map_while(Result::ok);
        thread::spawn(move || lines.try_for_each(|line| sender.send(line)));
        let mut server = Self { course, process, output, host: String::new() };
        let line = server.wait_for("Serving");
        let host = line.split(' ').find_map(|word| word.strip_prefix("http://"));
        server.host = host.expect("an address").to_owned();
        server
    }

    fn wait_for(&mut self, words: &str) -> String {
        let mut lines = std::iter::from_fn(|| self.output.recv_timeout(PATIENCE).ok());
        let line = lines.find(|line| line.contains(words) || line.starts_with("Updated"));
        line.filter(|line| line.contains(words)).expect(words)
    }

    fn change(&mut self, name: &str, text: &str) {
        save(self.course.path(), name, text);
        let line = self.wait_for(" site ");
        assert!(line.starts_with("Updated"), "{line}");
    }

    fn bytes(&self, name: &str) -> Vec<u8> {
        let mut stream = TcpStream::connect(&self.host).expect("it listens");
        write!(stream, "GET /{name} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
            .expect("sent");
        let mut answer = Vec::new();
        stream.read_to_end(&mut answer).expect("answered");
        let head = answer.windows(4).position(|bytes| bytes == b"\r\n\r\n").expect("a head");
        answer.split_off(head + 4)
    }

    fn text(&self, name: &str) -> String {
        String::from_utf8(self.bytes(name)).expect("text")
    }
}

#[test]
fn it_serves_every_file_that_a_build_writes() {
    let server = Server::start();
    let course = server.course.path();
    assert!(writer(course).args(["--out", "out", "--live"]).status().expect("it runs").success());
    let list = fs::read(course.join("out/.fencelab-files.json")).expect("a list of files");
    let list: serde_json::Value = serde_json::from_slice(&list).expect("JSON");
    let names: Vec<_> = list["files"].as_object().expect("names").keys().collect();
    assert!(names.iter().any(|name| name.ends_with("scorm/01-a.zip")), "{names:?}");
    for name in names.into_iter().filter(|name| *name != "version.txt") {
        let written = fs::read(course.join("out").join(name)).expect("written");
        assert!(server.bytes(name) == written, "{name}");
    }
}

#[test]
fn a_saved_change_shows_and_reloads_open_pages() {
    let mut server = Server::start();
    assert!(server.text(PAGE).contains("First words."));
    let version = server.text("version.txt");
    server.change(PROSE, "Second words.\n\n{{timeline one}}\n");
    assert!(server.text(PAGE).contains("Second words."));
    assert!(server.text("en/search/search.json").contains("Second words."));
    assert_ne!(server.text("version.txt"), version);

    server.change("lessons/01-a/one.tl", "lock L\nstore S accepts any\nA write \"newer\"\n");
    assert!(server.text(PAGE).contains("newer"));

    server.change("bundle/assets.json", r#"{ "script": "assets/m.js", "style": "assets/t.css" }"#);
    assert!(server.text(PAGE).contains("assets/t.css"));
}

#[test]
fn a_mistake_is_named_and_the_server_goes_on() {
    let mut server = Server::start();
    let version = server.text("version.txt");
    save(server.course.path(), PROSE, "Words.\n\n{{timeline nope}}\n");
    server.wait_for("en.md:3");
    server.wait_for("when this is mended");
    assert_eq!(server.text("version.txt"), version, "open pages stay");
    let page = server.text(PAGE);
    assert!(page.contains("en.md:3") && page.contains("reload.js"), "{page}");

    server.change(PROSE, "Mended.\n");
    save(server.course.path(), SETTINGS, "title = ");
    server.wait_for("lesson.toml:1");
    assert!(server.text(PAGE).contains("Mended."), "the last good site stays");

    save(server.course.path(), PROSE, "Later.\n");
    server.wait_for("lesson.toml:1");
}

#[test]
fn a_bundle_that_is_being_made_again_is_no_mistake() {
    let mut server = Server::start();
    fs::remove_file(server.course.path().join("bundle/assets.json")).expect("removed");
    // Time for a few looks at the files. On a slow machine, this only checks less.
    thread::sleep(Duration::from_millis(500));
    server.change("bundle/assets.json", r#"{ "script": "assets/m.js", "style": "assets/t.css" }"#);
}

#[test]
fn it_ends_with_its_input() {
    let mut server = Server::start();
    drop(server.process.stdin.take());
    assert!(server.process.wait().expect("it ends").success());
}
