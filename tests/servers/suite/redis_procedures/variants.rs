//! Copies of the procedures with one change each. The variant `shown` is `recipes/` itself.

use super::HERE;
use fencelab_test_servers::system::{recipe, recipe_text};
use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
    sync::Once,
};

pub const FOLDER: &str = concat!(env!("CARGO_TARGET_TMPDIR"), "/procedures");

const JAVA: [&str; 3] = ["java/SetValue.java", "java/ReadThenWrite.java", "java/Retry.java"];

/// A text, and what replaces it in each file that has it.
type Edit = (&'static str, &'static str);

/// Step 3 doesn't compare the balance that step 2 has read.
const NO_BALANCE: &[Edit] = &[
    ("current_balance != old_balance", "False"),
    ("current.balance().compareTo(old.balance()) != 0", "false"),
    ("redis.call('HGET', KEYS[1], 'balance') ~= old_balance", "false"),
];

const NO_FENCE: &[Edit] = &[
    ("fence != token", "False"),
    ("current.fence() != token", "false"),
    ("redis.call('HGET', KEYS[1], 'fence') ~= token", "false"),
];

const NO_COMPARISON: &[Edit] = &[("AND fence <", "AND 0 <"), ("if #fence < #token", "if true")];

/// Only the write stores the token. That write is still fenced.
const NO_RAISE: &[Edit] = &[
    ("SET fence = ", "SET fence = fence + 0 * "),
    ("not raised", "False"),
    ("!raised", "false"),
    ("fence != token", "fence > token"),
    ("fence() != token", "fence() > token"),
    ("SET balance = %s WHERE", "SET balance = %s, fence = %s WHERE"),
    ("SET balance = ? WHERE", "SET balance = ?, fence = ? WHERE"),
    ("balance, account)", "balance, token, account)"),
    ("redis.call('HSET', KEYS[1], 'fence', token)", ""),
    (
        "redis.call('HGET', KEYS[1], 'fence') ~= token",
        "tonumber(redis.call('HGET', KEYS[1], 'fence') or 0) > tonumber(token)",
    ),
    ("'balance', balance)", "'balance', balance, 'fence', token)"),
];

/// A try goes on although its token is in the row already, as it would with `<=`.
const LOOSE_RAISE: &[Edit] = &[("not raised", "False"), ("!raised", "false")];

/// The request's key is never recorded.
const NO_KEY: &[Edit] = &[
    ("VALUES (%s, %s, %s, %s)", "SELECT %s, %s, %s, %s FROM account WHERE 0 = 1"),
    ("VALUES (?, ?, ?, ?)", "SELECT ?, ?, ?, ? FROM account WHERE 0 = 1"),
    ("redis.call('HSET', KEYS[2], 'amount', amount, 'result', result)", ""),
];

/// The comparison of the balance would hide a missing fence, so the variants without a fence lack that too.
const VARIANTS: [(&str, &[&[Edit]]); 8] = [
    ("no_balance", &[NO_BALANCE]),
    ("no_fence", &[NO_BALANCE, NO_FENCE]),
    ("no_raise", &[NO_BALANCE, NO_RAISE]),
    ("loose_raise", &[NO_BALANCE, LOOSE_RAISE]),
    ("no_comparison", &[NO_COMPARISON]),
    ("no_key", &[NO_KEY]),
    ("typo", &[&[("SET balance", "SET balanse"), ("'HSET'", "'HSTE'")]]),
    ("short_timeout", &[&[("_timeout=30", "_timeout=2")]]),
];

fn write(variant: &str, file: &str, text: &str, edits: &[&[Edit]]) -> PathBuf {
    let path = Path::new(FOLDER).join(variant).join(file);
    let text =
        edits.concat().iter().fold(text.to_owned(), |text, (old, new)| text.replace(old, new));
    fs::create_dir_all(path.parent().expect("it's in a folder")).expect("it's writable");
    fs::write(&path, text).expect("it's writable");
    path
}

pub fn write_python() {
    static ONCE: Once = Once::new();
    ONCE.call_once(|| {
        for system in ["mariadb", "postgresql", "redis", "sqlite"] {
            for procedure in ["set_value", "read_then_write"] {
                let file = format!("{system}/{procedure}.py");
                for (variant, edits) in VARIANTS {
                    write(variant, &file, &recipe_text(&file), edits);
                }
            }
        }
    });
}

/// Each variant is a package, so that one call compiles them all, and one process runs them.
pub fn compile_java() {
    static ONCE: Once = Once::new();
    ONCE.call_once(|| {
        let mut javac = Command::new("javac");
        javac.args(["-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-XDstringConcat=inline"]);
        javac.args(["-Xlint:all", "-Werror", "-d", FOLDER]);
        javac.args(JAVA.map(recipe)).arg(format!("{HERE}/Worker.java"));
        for (variant, edits) in VARIANTS {
            let in_package = |text: &str| format!("package {variant};\n{text}");
            for file in JAVA {
                javac.arg(write(variant, file, &in_package(&recipe_text(file)), edits));
            }
            javac.arg(write(variant, "Worker.java", &in_package(include_str!("Worker.java")), &[]));
        }
        let output = javac.output().expect("it's installed");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    });
}
