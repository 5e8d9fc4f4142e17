//! Runs the command, and gives each test a folder of its own.

use std::{
    io::Write,
    path::{Path, PathBuf},
    process::{Command, Output, Stdio},
};

/// Runs `fencelab` and gives its exit status, its output and its errors.
pub fn fencelab(arguments: &[&str], input: &str) -> (Option<i32>, String, String) {
    finish(Command::new(env!("CARGO_BIN_EXE_fencelab")).args(arguments), input)
}

/// The same for a command that is put together elsewhere.
pub fn finish(command: &mut Command, input: &str) -> (Option<i32>, String, String) {
    let mut child = command
        .env_remove("LC_ALL")
        .env_remove("LC_MESSAGES")
        .env("LANG", "C.UTF-8")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the command was built");
    // Who refuses its arguments reads nothing.
    let _ = child.stdin.take().expect("piped").write_all(input.as_bytes());
    let Output { status, stdout, stderr } = child.wait_with_output().expect("it ends");
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).expect("it prints UTF-8");
    (status.code(), text(stdout), text(stderr))
}

/// Runs `fencelab` in a folder. The arguments have spaces between them.
pub fn fencelab_in(folder: &Path, arguments: &str) -> (Option<i32>, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_fencelab"));
    let (status, out, err) = finish(command.current_dir(folder).args(arguments.split(' ')), "");
    let with_slashes = |text: String| text.replace(std::path::MAIN_SEPARATOR, "/");
    (status, if arguments.contains("--json") { out } else { with_slashes(out) }, with_slashes(err))
}

/// A folder with these files.
pub fn folder_with(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let folder = folder(name);
    for (path, text) in files {
        let file = folder.join(path);
        std::fs::create_dir_all(file.parent().expect("it's in the folder")).expect("made");
        std::fs::write(file, text).expect("written");
    }
    folder
}

/// An empty folder.
pub fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = std::fs::remove_dir_all(&folder);
    std::fs::create_dir_all(&folder).expect("the folder can be made");
    folder
}
