//! The command reads texts whole or not at all, and leaves no file worse than it was.

use crate::support::{fencelab, folder};
use fencelab_lesson::{Words, bilingual};
use std::{
    fs,
    path::{Path, PathBuf},
};

const TEXT: &str = "lock L lease 10s\nA   acquire\n";
const NEAT: &str = "lock L  lease 10s\nA acquire\n";

fn path(path: &Path) -> &str {
    path.to_str().expect("it is UTF-8")
}

fn file(folder: &Path, name: &str, text: impl AsRef<[u8]>) -> PathBuf {
    let file = folder.join(name);
    fs::write(&file, text).expect("it can be written");
    file
}

fn text(file: &Path) -> String {
    fs::read_to_string(file).expect("it is there")
}

const READERS: [&[&str]; 6] =
    [&["run"], &["run", "--json"], &["check"], &["fmt"], &["fmt", "--check"], &["draw"]];

#[test]
fn a_text_that_is_too_long_is_refused_and_not_cut() {
    let long = format!("{TEXT}{}", "# a comment\n".repeat(100_000));
    let file = file(&folder("long"), "long.tl", &long);
    for reader in READERS {
        for from in ["-", path(&file)] {
            let (code, out, err) = fencelab(&[reader, &[from]].concat(), &long);
            assert_eq!((code, out.as_str()), (Some(2), ""), "{reader:?}");
            assert!(err.contains("the text is too long; at most 1048576 bytes"), "{err}");
        }
    }
    assert!(text(&file) == long, "fmt has changed it");
}

#[test]
fn a_file_that_is_no_text_is_refused() {
    let table: [(&[u8], &str); 2] =
        [(b"\x89PNG\0\0", "it isn't text"), (b"\xef\xbb\xbflock L\n# caf\xe9\n", "line 2 is not")];
    for (bytes, told) in table {
        let file = file(&folder("no-text"), "a.tl", bytes);
        for reader in READERS {
            let (code, out, err) = fencelab(&[reader, &[path(&file)]].concat(), "");
            assert_eq!((code, out.as_str()), (Some(2), ""), "{reader:?}");
            assert!(err.contains(told), "{err}");
        }
        assert_eq!(fs::read(&file).expect("it is there"), bytes);
    }
}

#[test]
fn gbk_is_read_like_utf8_but_fmt_does_not_rewrite_a_guess() {
    let bytes = b"lock L\n\xcd\xf5\xbd\xa8\xb9\xfa   acquire\n";
    let file = file(&folder("gbk"), "a.tl", bytes);
    assert_eq!(
        fencelab(&["run", path(&file)], "").1,
        fencelab(&["run", "-"], "lock L\n王建国 acquire\n").1
    );
    for command in ["run", "check", "explore", "draw"] {
        for lang in ["zh", "en"] {
            let (_, out, err) = fencelab(&[command, path(&file), "--lang", lang], "");
            assert!(err.matches("GBK").count() == 1 && !out.contains("GBK"), "{command}: {err}");
        }
    }

    let (code, _, err) = fencelab(&["fmt", path(&file)], "");
    assert!(code == Some(2) && err.contains("line 2 is not UTF-8, but probably GBK"), "{err}");
    assert_eq!(fs::read(&file).expect("it is there"), bytes);
}

#[test]
fn utf16_is_read_like_utf8_and_fmt_converts_it() {
    let neat = format!("{NEAT}甲 acquire  # 🔒\n");
    for bytes in [u16::to_le_bytes, u16::to_be_bytes] {
        let utf16: Vec<u8> = format!("\u{feff}{neat}").encode_utf16().flat_map(bytes).collect();
        let file = file(&folder("utf16"), "a.tl", utf16);
        assert_eq!(fencelab(&["run", path(&file)], ""), fencelab(&["run", "-"], &neat));
        assert_eq!(fencelab(&["fmt", "--check", path(&file)], "").0, Some(1));
        assert_eq!(fencelab(&["fmt", path(&file)], "").0, Some(0));
        assert_eq!(text(&file), neat);
    }
}

#[test]
fn reports_count_every_line_end() {
    for end in ["\r\n", "\r", "\u{2028}"] {
        let (_, out, _) = fencelab(&["run", "-"], &"lock L\n\nA pasue 1s\n# x".replace('\n', end));
        assert!(out.contains("-:3:3\n") && out.contains("3 | A pasue 1s\n"), "{out}");
        let (_, out, _) =
            fencelab(&["run", "-"], &"lock L\nA acquire -> denied\n# x".replace('\n', end));
        assert!(out.contains("line 2") && out.ends_with("\n  A acquire -> denied\n"), "{out}");
    }
}

#[test]
fn names_that_look_alike_are_reported() {
    let text = "lock L\nA acquire\na release\n";
    assert!(fencelab(&["run", "-"], text).1.starts_with("warning[name-taken]: this name and `A`"));
    assert!(fencelab(&["explore", "-"], text).2.starts_with("warning[name-taken]"));
    assert!(fencelab(&["check", "-"], text).2.starts_with("warning[name-taken]"));
    let program = "lock L\nworker A, a:\n  acquire\n  release\n";
    assert!(fencelab(&["run", "--json", "-"], program).2.starts_with("warning[name-taken]"));
    let json: serde_json::Value =
        serde_json::from_str(&fencelab(&["run", "--json", "-"], text).1).expect("it's JSON");
    assert_eq!(json["warnings"][0]["code"], "name-taken");
}

#[test]
fn what_cannot_be_read_or_written_is_said_in_both_languages() {
    let folder = folder("trouble");
    let file = file(&folder, "a.tl", TEXT);
    let (missing, lost) = (folder.join("no.tl"), folder.join("no/a.svg"));
    let table: [(&[&str], Words); 4] = [
        (&["run", path(&missing)], bilingual!(zh: "没有这个文件", en: "there is no such file")),
        (
            &["run", path(&folder)],
            bilingual!(zh: "这是目录，不是文件", en: "this is a folder, not a file"),
        ),
        (
            &["draw", path(&file), "-o", path(&lost)],
            bilingual!(zh: "请先创建", en: "create it first"),
        ),
        (
            &["draw", path(&file), "-o", path(&file)],
            bilingual!(zh: "另一个文件", en: "choose another file"),
        ),
    ];
    for (arguments, reason) in table {
        for (lang, expected) in [("zh", &reason.zh), ("en", &reason.en)] {
            let (code, out, err) = fencelab(&[arguments, &["--lang", lang]].concat(), "");
            assert_eq!((code, out.as_str()), (Some(2), ""), "{arguments:?}");
            assert!(err.contains(path(&folder)) && err.contains(expected), "{err}");
        }
    }
}

/// Everything that has to do with links, permissions and limits of a system.
#[cfg(unix)]
mod unix {
    use super::*;
    use crate::support::finish;
    use std::{
        os::unix::fs::{PermissionsExt, symlink},
        process::Command,
    };

    /// Runs a line of a shell in which `$0` is the command.
    fn shell(line: &str, arguments: &[&str]) -> (Option<i32>, String, String) {
        let command = env!("CARGO_BIN_EXE_fencelab");
        finish(Command::new("sh").args(["-c", line, command]).args(arguments), "")
    }

    fn mode(file: &Path) -> u32 {
        fs::metadata(file).expect("it is there").permissions().mode() & 0o777
    }

    #[test]
    fn a_full_disk_leaves_the_old_file_and_no_other() {
        let folder = folder("full");
        let long = format!("{TEXT}{}", "# a comment\n".repeat(1_000));
        let (timeline, picture) = (file(&folder, "a.tl", &long), file(&folder, "a.svg", "old"));
        // No file may grow beyond a kilobyte, and who tries is told so like on a full disk.
        let full = "trap '' XFSZ; ulimit -f 1; exec \"$0\" \"$@\"";
        let new = folder.join("new.svg");
        for arguments in [
            vec!["fmt", path(&timeline)],
            vec!["draw", path(&timeline), "-o", path(&picture)],
            vec!["draw", path(&timeline), "-o", path(&new)],
        ] {
            let (code, _, err) = shell(full, &arguments);
            assert_eq!(code, Some(2), "{arguments:?}");
            assert!(err.contains(arguments[arguments.len() - 1]), "{err}");
        }
        assert!(text(&timeline) == long && text(&picture) == "old");
        assert_eq!(fs::read_dir(&folder).expect("it is there").count(), 2, "something is left");
    }

    #[test]
    fn a_picture_never_replaces_its_timeline_whatever_that_is_called() {
        let folder = folder("same");
        let timeline = file(&folder, "a.tl", TEXT);
        symlink("a.tl", folder.join("soft")).expect("it can be linked");
        fs::hard_link(&timeline, folder.join("hard")).expect("it can be linked");
        for output in ["a.tl", "./a.tl", "../same/a.tl", "soft", "hard"] {
            for input in ["a.tl", "- < a.tl", "soft"] {
                let line = format!("cd \"$1\" && exec \"$0\" draw -o {output} {input}");
                let (code, _, err) = shell(&line, &[path(&folder)]);
                assert_eq!(code, Some(2), "{line}");
                assert!(err.contains("this is a timeline"), "{err}");
                assert_eq!(text(&timeline), TEXT, "{line}");
            }
        }
    }

    #[test]
    fn a_picture_replaces_nothing_but_a_picture() {
        let folder = folder("only-svg");
        let drawn = fencelab(&["draw", "-"], TEXT).1;
        let saved = "\u{feff}<?xml version=\"1.0\"?>\r\n<!-- x -->\r\n<!DOCTYPE svg>\r\n<svg/>";
        for (name, before, is_replaced) in [
            ("en.md", "A lesson.\n", false),
            ("zh.md", "<svg></svg>\n\nA lesson that opens with a picture.\n", false),
            ("page.html", "<html><svg/></html>", false),
            ("notes.svg", "Not a picture.", false),
            ("empty", "", true),
            ("drawn", &drawn, true),
            ("saved.svg", saved, true),
        ] {
            let output = file(&folder, name, before);
            let (code, _, err) = fencelab(&["draw", "-", "-o", path(&output)], TEXT);
            let wanted = if is_replaced { (Some(0), &*drawn) } else { (Some(2), before) };
            assert_eq!((code, &*text(&output)), wanted, "{name}: {err}");
            assert_eq!(err.contains("isn't an SVG"), !is_replaced, "{name}: {err}");
        }
    }

    #[test]
    fn a_file_keeps_its_links_and_its_permissions() {
        let folder = folder("kept");
        let timeline = file(&folder, "a.tl", TEXT);
        fs::set_permissions(&timeline, fs::Permissions::from_mode(0o640)).expect("it is mine");
        let link = folder.join("link");
        symlink("a.tl", &link).expect("it can be linked");
        assert_eq!(fencelab(&["fmt", path(&link)], "").0, Some(0));
        assert!(link.is_symlink());
        assert_eq!((text(&timeline).as_str(), mode(&timeline)), (NEAT, 0o640));
        // A link that leads nowhere yet.
        symlink("b.svg", folder.join("picture")).expect("it can be linked");
        let line = "umask 022; cd \"$1\" && exec \"$0\" draw a.tl -o picture";
        assert_eq!(shell(line, &[path(&folder)]), (Some(0), String::new(), String::new()));
        assert!(folder.join("picture").is_symlink());
        assert_eq!(mode(&folder.join("b.svg")), 0o644);
    }

    #[test]
    fn without_permission_a_file_stays_as_it_is() {
        let folder = folder("shut");
        let timeline = file(&folder, "a.tl", TEXT);
        for (shut, open) in [(&timeline, 0o644), (&folder, 0o755)] {
            let mode = |mode| fs::set_permissions(shut, fs::Permissions::from_mode(mode));
            mode(open & 0o555).expect("it is mine");
            let (code, _, err) = fencelab(&["fmt", path(&timeline)], "");
            mode(open).expect("it is mine");
            // Nothing is shut to root.
            if code != Some(0) {
                assert!(err.contains("no permission to write"), "{err}");
                assert_eq!(text(&timeline), TEXT);
            }
        }
    }

    #[test]
    fn pipes_and_devices_are_written_to_and_not_replaced() {
        let timeline = file(&folder("pipes"), "a.tl", TEXT);
        let (code, svg, _) = fencelab(&["draw", path(&timeline), "-o", "/dev/stdout"], "");
        assert!(code == Some(0) && svg.starts_with("<svg"), "{svg}");
        assert_eq!(fencelab(&["fmt", "/dev/stdin"], TEXT).1, NEAT);
        assert_eq!(fencelab(&["draw", path(&timeline), "-o", "/dev/null"], "").0, Some(0));
        if Path::new("/dev/full").exists() {
            for line in ["\"$0\" draw \"$1\" -o /dev/full", "\"$0\" fmt - < \"$1\" > /dev/full"] {
                let (code, _, err) = shell(line, &[path(&timeline)]);
                assert!(code == Some(2) && err.contains("the disk is full"), "{line}: {err}");
            }
        }
    }
}

#[test]
fn a_picture_gets_no_name_that_promises_another_format() {
    let folder = folder("other-formats");
    let draw = |name: &str, lang: &str| {
        let file = folder.join(name);
        let arguments = ["draw", "-", "-o", &file.to_string_lossy(), "--lang", lang];
        let (status, _, err) = fencelab(&arguments, "lock L\nA acquire\n");
        (status, file.exists(), err.contains(".svg"))
    };
    for (name, lang) in [("x.png", "en"), ("x.PDF", "zh"), ("x.jpeg", "en")] {
        assert_eq!(draw(name, lang), (Some(2), false, true), "{name}");
    }
    for name in ["x.SVG", "x.png.svg", "tmp.8EcjN27bvp", "x"] {
        assert_eq!(draw(name, "en"), (Some(0), true, false), "{name}");
    }
}
