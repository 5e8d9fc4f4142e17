//! Checks the names that become parts of addresses.

use crate::{content::spot, problem::Problem};
use fencelab_lesson::bilingual;
use std::path::Path;

/// Longer names aren't possible everywhere.
const NAME_MAX: usize = 60;

/// Checks a name in a TOML file.
pub fn is_name(file: &Path, name: &str) -> Result<(), Problem> {
    check(name).map_err(|problem| problem.at(spot::of(file, name)))
}

/// Checks a name that becomes part of an address and of a file's name.
pub fn check(name: &str) -> Result<(), Problem> {
    let is_good = |sign: char| sign.is_ascii_lowercase() || sign.is_ascii_digit() || sign == '-';
    if (1..=NAME_MAX).contains(&name.len()) && name.chars().all(is_good) {
        return Ok(());
    }
    Err(Problem::new(bilingual!(
        zh: "“{name}”会出现在网址里：只能用小写字母、数字和连字符，最多{NAME_MAX}个",
        en: "`{name}` becomes part of an address: use small letters, digits and hyphens, {NAME_MAX} at most",
    )))
}

/// The problem of a name that a TOML file has twice.
pub fn twice(file: &Path, name: &str) -> Problem {
    taken(name).at(spot::of(file, name))
}

pub fn taken(name: &str) -> Problem {
    Problem::new(bilingual!(
        zh: "“{name}”出现了两次：给其中一个换个id",
        en: "`{name}` is there twice: choose another id for one of them",
    ))
}
