//! Lessons by anybody: the first one is right, and each mistake is told with its file, its line and what to do.

use crate::support::{fencelab, folder};
use std::{
    fs,
    path::{Path, PathBuf},
};

fn path(path: &Path) -> &str {
    path.to_str().expect("it is UTF-8")
}

/// A folder with a small lesson that has its figure and its quiz in TOML.
fn lessons(name: &str) -> PathBuf {
    let folder = folder(name);
    let first = folder.join("01-first");
    fs::create_dir(&first).expect("made");
    let case = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/cases/toml-lesson/en");
    for file in fs::read_dir(case).expect("it is there").flatten() {
        fs::copy(file.path(), first.join(file.file_name())).expect("copied");
    }
    folder
}

/// Replaces a piece of a file, which has to be there.
fn replace(file: &Path, piece: &str, by: &str) {
    let text = fs::read_to_string(file).expect("it is there");
    assert!(text.contains(piece), "{piece}");
    fs::write(file, text.replacen(piece, by, 1)).expect("written");
}

#[test]
fn the_first_lesson_has_no_mistake_in_either_language() {
    for (lang, nothing) in [("zh", "没有发现错误"), ("en", "no mistakes found")] {
        let folder = folder(&format!("new-{lang}"));
        let folder = path(&folder);
        let (code, out, err) = fencelab(&["new", folder, "--lang", lang], "");
        assert!(
            code == Some(0) && out.contains("fencelab") && out.contains(" serve "),
            "{out}{err}"
        );
        assert_eq!(fs::read_dir(Path::new(folder).join("01-first")).expect("made").count(), 1);
        let (code, out, err) = fencelab(&["check", folder, "--lang", lang], "");
        assert_eq!((code, err.as_str()), (Some(0), ""), "{out}");
        assert!(
            out.contains(nothing) && !out.contains("warning") && !out.contains("警告"),
            "{out}"
        );
        let (code, _, err) = fencelab(&["new", folder, "--lang", "en"], "");
        assert!(code == Some(2) && err.contains("choose another folder"), "{err}");
    }
}

#[test]
fn a_mistake_is_told_with_its_file_and_line() {
    fs::write(folder("outside").join("secret.tl"), "lock L\n").expect("written");
    for (place, (file, piece, by, told)) in [
        ("lesson.toml", "title =", "titel =", "lesson.toml:4: error: unknown field `titel`"),
        ("lesson.toml", "minutes = 3", "minutes = three", "lesson.toml:6: "),
        ("lesson.toml", "\"late.tl\"", "\"lost.tl\"", "lost.tl: error: there is no such file"),
        ("lesson.toml", "\"late.tl\"", "\"../../outside/secret.tl\"", "this leads out of"),
        ("lesson.toml", "\"late.tl\"", "\"/../outside/secret.tl\"", "this leads out of"),
        ("lesson.toml", "late = ", "\"../late\" = ", "`../late` becomes part of an address"),
        (
            "lesson.toml",
            "id = \"check\"",
            "id = \"../../x\"",
            "`../../x` becomes part of an address",
        ),
        ("lesson.toml", "stem =", "misconception = \"<b>\"\nstm =", "unknown field `stm`"),
        ("lesson.toml", "expect S = \"A\"", "expect S = \"B\"", "several answers' claims are true"),
        (
            "lesson.toml",
            "[[quiz]]",
            "[[source]]\nurl = \"javascript:1\"\nname = \"x\"\n[[quiz]]",
            "is no https address",
        ),
        ("late.tl", "A acquire", "A aquire", "late.tl:5: "),
        ("late.tl", "A acquire", "A acquire -> denied", "late.tl:5: "),
        (
            "en.md",
            "{{timeline late}}",
            "{{timeline soon}}",
            "en.md:3: error: there is no timeline `soon`",
        ),
        ("en.md", "{{lease late L}}", "{{lease late M}}", "en.md:5: "),
        (
            "en.md",
            "The holder",
            "[B](javascript:alert(1))",
            "en.md:1: error: `javascript:alert(1)` leads nowhere",
        ),
        ("en.md", "The holder", "![B](b.png)", "en.md:1: error: b.png: there is no such file"),
        (
            "en.md",
            "The holder",
            "[B](../notes.pdf)",
            "`../notes.pdf` isn't in this lesson's folder",
        ),
        ("lesson.toml", "[[quiz]]", "[quiz]", "write [[quiz]], not [quiz]"),
        ("lesson.toml", "minutes = 3", "minutes = “3”", "write \"…\" instead of “…”"),
    ]
    .into_iter()
    .enumerate()
    {
        let folder = lessons(&format!("mistake-{place}"));
        replace(&folder.join("01-first").join(file), piece, by);
        let (code, out, err) = fencelab(&["check", path(&folder)], "");
        assert_eq!((code, err.as_str()), (Some(1), ""), "{told}: {out}");
        assert!(out.contains(told), "{told} is missing: {out}");
        assert!(!out.contains("/ "), "one language is enough: {out}");
    }
}

#[test]
fn a_script_that_is_only_not_proved_is_still_built() {
    let folder = lessons("unproved-script");
    fs::create_dir(folder.join("levels")).expect("made");
    let file = folder.join("levels/01-mine.toml");
    let challenge =
        include_str!("../../../tests/cases/released/challenge-not-proved/levels/01-x.toml");
    fs::write(&file, challenge).expect("written");
    replace(&file, "body = body || :s", "body = CONCAT(body, :s)");
    let (code, out, _) = fencelab(&["check", path(&folder), "--lang", "en"], "");
    assert_eq!(code, Some(0), "{out}");
    assert!(out.contains("(sql): warning: readers") && out.contains("Not proved safe"), "{out}");

    replace(&file, ":body || :s", "'same'");
    replace(&file, "SELECT body FROM doc WHERE id = :id;\n", "");
    for (lang, told) in [("en", "no order breaks this one. Safe"), ("zh", "没有顺序能弄坏它")]
    {
        let (code, out, _) = fencelab(&["check", path(&folder), "--lang", lang], "");
        assert!(code == Some(1) && out.contains(told), "a safe script is a mistake: {out}");
    }
}

#[test]
fn a_rule_of_style_is_only_a_warning() {
    for (place, (file, piece, by, told)) in [
        (
            "lesson.toml",
            "refute =",
            "# refute =",
            "lesson.toml:35 (check/late-write/a): warning: a wrong answer",
        ),
        (
            "lesson.toml",
            "B's value, because A's write is rejected",
            "B's",
            "warning: one answer is more than twice",
        ),
        (
            "en.md",
            "The holder",
            "[B](http://b.org/x)",
            "en.md:1: warning: this link isn't encrypted: write https://b.org/x",
        ),
        (
            "en.md",
            "{{quiz check}}",
            "# Late\n\n{{quiz check}}",
            "warning: the title comes from lesson.toml",
        ),
        (
            "en.md",
            "{{quiz check}}",
            "",
            "warning: this question is published, but isn't on the lesson's page: write {{quiz check}} in en.md",
        ),
        ("lesson.toml", "How long can", "Is $\\tau$", "lesson.toml:14: warning: between"),
        ("en.md", "## What", "##What", "en.md:10: warning: this isn't a heading"),
    ]
    .into_iter()
    .enumerate()
    {
        let folder = lessons(&format!("warning-{place}"));
        replace(&folder.join("01-first").join(file), piece, by);
        let (code, out, _) = fencelab(&["check", path(&folder)], "");
        assert!(code == Some(0) && out.contains(told), "{told} is missing: {out}");
        assert!(fencelab(&["check", path(&folder), "--lang", "zh"], "").1.contains("警告："));
    }
}

fn assert_passes_without_a_warning(folder: &Path) {
    let (code, out, _) = fencelab(&["check", path(folder), "--lang", "en"], "");
    let (proved, others): (Vec<_>, Vec<_>) =
        out.lines().partition(|line| line.contains("): proof of the ") || line.starts_with("    "));
    assert!(code == Some(0) && !proved.is_empty() && others.len() == 1, "{out}");
}

#[test]
fn a_copy_of_our_lesson_overwrites_nothing() {
    let folder = folder("copy");
    let new = |lesson| fencelab(&["new", path(&folder), "--from", lesson, "--lang", "en"], "");
    let (code, out, err) = new("03-token");
    assert!(code == Some(0) && out.contains("CC BY 4.0") && out.contains(" serve "), "{out}{err}");
    let helper = folder.join("levels/release_quietly.py");
    replace(&helper, "\n", "\n# mine\n");
    assert_eq!(new("1").0, Some(0));
    assert!(fs::read_to_string(helper).expect("it is there").contains("# mine"));
    let (code, _, err) = new("3");
    assert!(code == Some(2) && err.contains("there already"), "{err}");
    assert_passes_without_a_warning(&folder);
}

#[test]
fn a_copy_of_our_lesson_does_not_bring_back_a_level_that_it_once_had() {
    let folder = folder("copy-without-level");
    let (code, _, err) = fencelab(&["new", path(&folder), "--from", "02-timeline"], "");
    assert_eq!(code, Some(0), "{err}");
    let settings = fs::read_to_string(folder.join("02-timeline/lesson.toml")).expect("it is there");
    assert!(!settings.contains("payout"), "{settings}");
    assert_eq!(fencelab(&["check", path(&folder)], "").0, Some(0));
}

#[test]
fn a_copy_of_our_class_passes_the_check_and_says_where_its_slides_are() {
    let folder = folder("class");
    let (code, out, err) = fencelab(&["new", path(&folder), "--from", "teach", "--lang", "en"], "");
    assert!(code == Some(0) && out.contains("slides"), "{out}{err}");
    assert_passes_without_a_warning(&folder);
}

#[test]
fn texts_may_come_from_any_editor_and_are_whole_or_refused() {
    let folder = lessons("editors");
    let first = folder.join("01-first");
    for entry in fs::read_dir(&first).expect("it is there").flatten() {
        let text = fs::read_to_string(entry.path()).expect("it is text").replace('\n', "\r\n");
        fs::write(entry.path(), format!("\u{feff}{text}")).expect("written");
    }
    assert_eq!(fencelab(&["check", path(&folder)], "").0, Some(0), "as Windows saves them");
    let prose = first.join("en.md");
    let marks = "{{outcome late}} ".repeat(501);
    for (bytes, told) in [
        (&b"a\ncaf\xe9\n"[..], "en.md:2: error: line 2 is not UTF-8"),
        (b"a\0b\0c\0", "UTF-16 without a byte order mark"),
        (&vec![b'a'; 2 << 20], "en.md: error: too long"),
        (marks.as_bytes(), "en.md: error: more than 500"),
    ] {
        fs::write(&prose, bytes).expect("written");
        let (code, out, _) = fencelab(&["check", path(&folder)], "");
        assert!(code == Some(1) && out.contains(told), "{told} is missing: {out}");
    }
}

#[test]
fn a_folder_says_what_it_lacks() {
    let folder = lessons("folders");
    let told = |folder: &Path| fencelab(&["check", path(folder)], "").1;
    assert!(told(&folder.join("01-first")).contains("name the folder that it is in"));
    fs::rename(folder.join("01-first"), folder.join("assets")).expect("renamed");
    assert!(told(&folder).contains("has to begin with a number: 01-assets"));
    fs::rename(folder.join("assets"), folder.join("teach")).expect("renamed");
    assert!(told(&folder).contains("move its files from teach into teach/class"));
    fs::rename(folder.join("teach"), folder.join("02-second")).expect("renamed");
    assert!(told(&folder).contains("no mistakes found"));
    fs::remove_file(folder.join("02-second/en.md")).expect("removed");
    assert!(told(&folder).contains("write it in en.md"));
    fs::remove_dir_all(folder.join("02-second")).expect("removed");
    assert!(fencelab(&["check", path(&folder)], "").2.contains("`fencelab new` makes one"));
    let (code, _, err) = fencelab(&["serve", path(&folder.join("mistyped"))], "");
    assert!(code == Some(2) && err.contains("mistyped"), "{err}");
}

#[cfg(unix)]
#[test]
fn a_link_leads_to_nothing_outside() {
    let folder = lessons("linked");
    let prose = folder.join("01-first/en.md");
    fs::remove_file(&prose).expect("removed");
    std::os::unix::fs::symlink("/etc/passwd", &prose).expect("linked");
    let (code, out, _) = fencelab(&["check", path(&folder)], "");
    assert!(
        code == Some(1) && out.contains("this leads out of") && !out.contains("root:"),
        "{out}"
    );
}

#[test]
fn a_lesson_without_a_title_is_refused() {
    let folder = folder("unnamed");
    let lessons = folder.to_str().expect("it's text");
    assert_eq!(fencelab(&["new", lessons], "").0, Some(0));
    let other = folder.join("02-other");
    fs::create_dir(&other).expect("made");
    fs::write(other.join("en.md"), "Text.\n").expect("written");
    let (code, out, err) = fencelab(&["check", lessons], "");
    assert!(
        code != Some(0) && out.contains("en.md:1: error: this lesson has no title"),
        "{out}{err}"
    );
}

#[test]
fn the_first_lesson_takes_a_copy_beside_it_and_grades_its_exercise() {
    let folder = folder("markdown-only");
    assert_eq!(fencelab(&["new", path(&folder)], "").0, Some(0));
    assert_eq!(fencelab(&["new", path(&folder), "--from", "03-token"], "").0, Some(0));
    assert!(!folder.join("03-token/zh.md").exists(), "the copy has the folder's language");
    let (code, out, _) = fencelab(&["check", path(&folder)], "");
    assert!(code == Some(0) && !out.contains("warning"), "{out}");

    let lesson = folder.join("01-first");
    let prose = fs::read_to_string(lesson.join("en.md")).expect("it is there");
    let (_, solution) = prose.split_once("```timeline solution\n").expect("an exercise");
    let answer = folder.join("ana.tl");
    fs::write(&answer, solution.split("```").next().unwrap_or_default()).expect("written");
    for exercise in [lesson.join("break"), lesson] {
        let (code, out, err) = fencelab(&["grade", path(&exercise), path(&answer)], "");
        assert_eq!(code, Some(0), "{out}{err}");
    }
}

#[test]
fn a_level_gets_a_verdict_for_each_patch_or_the_line_of_its_mistake() {
    let file = folder("level").join("sync.toml");
    let level = include_str!("../../../lessons/levels/02-sync.toml");
    fs::write(&file, level).expect("written");
    let (code, out, _) = fencelab(&["check", path(&file)], "");
    let verdicts: Vec<_> =
        out.lines().filter_map(|it| Some(it.split_once("sync.toml: ")?.1)).collect();
    let patches = [
        "get-first: breaks in 6 steps (111x21)",
        "longer-lease: breaks in 5 steps (11x21)",
        "script: safe in every order, as long as pauses are the only fault",
    ];
    assert_eq!((code, verdicts[0]), (Some(0), "breaks in 5 steps (11x21)"));
    assert_eq!(verdicts[1..], patches.map(|it| format!("patch {it}")));
    replace(&file, "[[\"ex=10\"", "[[\"ex=11\"");
    for (lang, told) in [("en", "there is no \"ex=11\" to replace"), ("zh", "找不到要替换的")]
    {
        let (code, out, _) = fencelab(&["check", "--lang", lang, path(&file)], "");
        assert!(
            code == Some(2) && out.contains("(longer-lease/python)") && out.contains(told),
            "{out}"
        );
    }
    let above = level.lines().take_while(|line| *line != "[python]").count();
    replace(&file, "[python]", "[python");
    let (code, out, _) = fencelab(&["check", path(&file)], "");
    assert!(code == Some(2) && out.contains(&format!("sync.toml:{}: ", above + 1)), "{out}");
}

#[test]
fn a_write_that_does_not_move_with_its_pause_is_a_warning() {
    let folder = folder("unmoved-write");
    let lesson = folder.join("01-late");
    let timeline = "lock L\nstore S\n0s A acquire\n2s A pause 20s\n12s B acquire\n14s B write \"B\"\n23s A write \"A\"\n";
    let settings = "title = \"Late\"\ndescription = \"A is late.\"\ntimelines.late = \"late.tl\"\n";
    fs::create_dir_all(&lesson).expect("created");
    for (name, text) in
        [("late.tl", timeline), ("lesson.toml", settings), ("en.md", "{{timeline late}}\n")]
    {
        fs::write(lesson.join(name), text).expect("written");
    }

    for checked in [folder, lesson.join("late.tl")] {
        let (code, out, err) = fencelab(&["check", path(&checked), "--lang", "en"], "");
        let told = out + &err;
        assert_eq!(code, Some(0), "{told}");
        assert!(
            told.contains("late.tl:7: warning: ") && told.contains("`22s A write \"A\"`"),
            "{told}"
        );
    }
}
