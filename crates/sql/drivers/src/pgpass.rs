//! Looks a password up in libpq's [password file](https://www.postgresql.org/docs/current/libpq-pgpass.html).

use crate::Environment;
use std::{
    fs,
    path::{Path, PathBuf},
};

/// A line for `localhost` also holds for a socket in libpq's default folder, which depends on the build.
pub(crate) const DEFAULT_SOCKET_FOLDERS: [&str; 3] =
    ["/var/run/postgresql", "/run/postgresql", "/tmp"];

/// What the first four fields of a line have to match.
pub(crate) struct Login<'l> {
    pub(crate) host: &'l str,
    pub(crate) port: u16,
    pub(crate) database: &'l str,
    pub(crate) user: &'l str,
}

pub(crate) enum PasswordFile {
    /// Its lines. A file that is missing has none.
    Read(String),
    /// Other users have access to the file at this path, so libpq would ignore it.
    Exposed(PathBuf),
}

impl PasswordFile {
    /// `named` is the file that the address names.
    pub(crate) fn open(named: Option<&str>, variable: Environment) -> Self {
        match path(named, variable) {
            Some(path) if is_exposed(&path) => Self::Exposed(path),
            Some(path) if path.is_file() => {
                let bytes = fs::read(path).unwrap_or_default();
                Self::Read(String::from_utf8_lossy(&bytes).into_owned())
            }
            _ => Self::Read(String::new()),
        }
    }
}

fn path(named: Option<&str>, variable: Environment) -> Option<PathBuf> {
    let named = named.map(str::to_owned).or_else(|| variable("PGPASSFILE"));
    if let Some(path) = named.filter(|path| !path.is_empty()) {
        return Some(path.into());
    }
    if cfg!(windows) {
        Some(Path::new(&variable("APPDATA")?).join("postgresql").join("pgpass.conf"))
    } else {
        Some(Path::new(&variable("HOME")?).join(".pgpass"))
    }
}

#[cfg(unix)]
fn is_exposed(path: &Path) -> bool {
    use std::os::unix::fs::PermissionsExt;
    const GROUP_AND_OTHERS: u32 = 0o077;
    fs::metadata(path)
        .is_ok_and(|file| file.is_file() && file.permissions().mode() & GROUP_AND_OTHERS != 0)
}

#[cfg(not(unix))]
fn is_exposed(_: &Path) -> bool {
    false
}

/// The password on the first line that matches.
pub(crate) fn password(lines: &str, login: &Login) -> Option<String> {
    let mut entries = lines.lines().filter(|line| !line.starts_with('#'));
    entries.find_map(|line| password_on(line, login)).filter(|password| !password.is_empty())
}

fn password_on(line: &str, login: &Login) -> Option<String> {
    let fields = fields(line);
    let [host, port, database, user, password, ..] = fields.as_slice() else { return None };
    let is_default_socket = DEFAULT_SOCKET_FOLDERS.contains(&login.host.trim_end_matches('/'));
    let is_match = (matches(host, login.host) || is_default_socket && matches(host, "localhost"))
        && matches(port, &login.port.to_string())
        && matches(database, login.database)
        && matches(user, login.user);
    is_match.then(|| unescaped(password))
}

fn matches(field: &str, wanted: &str) -> bool {
    field == "*" || unescaped(field) == wanted
}

/// Splits a line at each colon that has no backslash before it. The backslashes stay.
fn fields(line: &str) -> Vec<&str> {
    let mut is_escaped = false;
    let fields = line.split(|sign| {
        let is_separator = sign == ':' && !is_escaped;
        is_escaped = sign == '\\' && !is_escaped;
        is_separator
    });
    fields.collect()
}

fn unescaped(field: &str) -> String {
    let mut text = String::new();
    let mut signs = field.chars();
    while let Some(sign) = signs.next() {
        text.push(if sign == '\\' { signs.next().unwrap_or(sign) } else { sign });
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_line_that_matches_has_the_password() {
        for (lines, host, expected) in [
            ("db:5432:shop:li:one", "db", Some("one")),
            ("*:*:*:*:one\ndb:5432:shop:li:two", "db", Some("one")),
            ("db:5433:*:*:a\ndb:*:blog:*:b\ndb:*:*:wu:c\nweb:*:*:*:d", "db", None),
            ("#db:*:*:*:one\r\n\r\ndb:*:*\r\ndb:*:*:*:two\r\n", "db", Some("two")),
            (r"db:*:*:*:a\:b\\:ignored", "db", Some(r"a:b\")),
            (r"\:\:1:*:*:*:one", "::1", Some("one")),
            (r"\*:*:*:*:one", "db", None),
            ("localhost:*:*:*:one", "/var/run/postgresql/", Some("one")),
            ("localhost:*:*:*:one", "/srv/sockets", None),
            ("localhost:*:*:*:one", "127.0.0.1", None),
        ] {
            let login = Login { host, port: 5432, database: "shop", user: "li" };
            assert_eq!(password(lines, &login).as_deref(), expected, "{lines}");
        }
    }
}
