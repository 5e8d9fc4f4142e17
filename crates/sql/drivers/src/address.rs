//! What an address says, whichever form it was written in.

use crate::{
    Part, UrlError,
    parameter::{Meaning, Parameter},
    tls,
};
use fencelab_sql::Dialect;

pub(crate) struct Address {
    pub(crate) dialect: Dialect,
    /// Those before a URL's path. Parameters can replace them.
    pub(crate) endpoints: Vec<Endpoint>,
    pub(crate) user: Option<String>,
    /// PostgreSQL takes any bytes.
    pub(crate) password: Option<Vec<u8>>,
    pub(crate) database: Option<String>,
    pub(crate) parameters: Vec<Parameter>,
}

pub(crate) struct Endpoint {
    /// A name, an IP address without brackets, or a socket's path. Empty for the default.
    pub(crate) host: String,
    pub(crate) port: Option<u16>,
}

impl Address {
    pub(crate) fn new(dialect: Dialect, parameters: Vec<Parameter>) -> Self {
        let endpoints = Vec::new();
        Self { dialect, endpoints, user: None, password: None, database: None, parameters }
    }

    /// The values of the parameters with this meaning, in their order and without empty ones.
    fn values(&self, meaning: Meaning) -> impl Iterator<Item = &str> {
        let parameters = self.parameters.iter();
        parameters
            .filter(move |parameter| parameter.meaning() == Some(meaning))
            .map(|parameter| parameter.value.as_str())
            .filter(|value| !value.is_empty())
    }

    /// Of several parameters with this meaning, the last one counts.
    pub(crate) fn value(&self, meaning: Meaning) -> Option<&str> {
        self.values(meaning).last()
    }

    /// A parameter overrides the same part of a URL. An empty part counts as left out.
    pub(crate) fn take_login_from_parameters(&mut self) {
        if let Some(user) = self.value(Meaning::User) {
            self.user = Some(user.to_owned());
        }
        if let Some(password) = self.value(Meaning::Password) {
            self.password = Some(password.into());
        }
        if let Some(database) = self.value(Meaning::Database) {
            self.database = Some(database.to_owned());
        }
        self.user.take_if(|user| user.is_empty());
        self.password.take_if(|password| password.is_empty());
        self.database.take_if(|database| database.is_empty());
    }

    /// Messages repeat the host, the user and the database, so none of them may hold a password.
    pub(crate) fn check(&self) -> Result<(), UrlError> {
        for parameter in &self.parameters {
            parameter.check()?;
            let is_free_text = matches!(parameter.meaning(), Some(Meaning::Password))
                || parameter.name == "options";
            if !is_free_text {
                check_separators(&parameter.value)?;
            }
        }
        let hosts = self.endpoints.iter().map(|endpoint| endpoint.host.as_str());
        for host in hosts.chain(self.values(Meaning::Host)) {
            check_host(host)?;
        }
        if let Some(user) = &self.user {
            check_name(user, Part::User)?;
        }
        // On MySQL, a check doesn't open that database, so any name will do.
        match (&self.database, self.dialect) {
            (Some(database), Dialect::Postgresql) => check_name(database, Part::Database),
            (Some(database), Dialect::Mysql) => check_separators(database),
            (None, _) => Ok(()),
        }
    }

    /// Whether the password looks like `${DB_PASSWORD}`. It may still be the right one.
    pub(crate) fn has_placeholder_password(&self) -> bool {
        let password = String::from_utf8_lossy(self.password.as_deref().unwrap_or_default());
        password.starts_with("${") && password.ends_with('}')
    }
}

/// An empty text leaves the port out.
pub(crate) fn port(text: &str) -> Result<Option<u16>, UrlError> {
    if text.is_empty() {
        return Ok(None);
    }
    if is_variable(text) {
        return Err(UrlError::Unexpanded(Part::Port));
    }
    text.parse().map(Some).map_err(|_| UrlError::Malformed(Part::Port))
}

/// `[::1]:5432` or `localhost:5432`.
pub(crate) fn host_and_port(host: &str, port: u16) -> String {
    if host.contains(':') && !host.starts_with(['[', '/']) {
        format!("[{host}]:{port}")
    } else {
        format!("{host}:{port}")
    }
}

/// For a part that never begins with a `$` otherwise.
pub(crate) fn is_variable(text: &str) -> bool {
    text.starts_with('$') || has_placeholder(text)
}

/// Those of shells and Spring, Kubernetes, Jinja and Helm, and Rails.
fn has_placeholder(text: &str) -> bool {
    ["${", "$(", "{{", "<%"].iter().any(|opening| text.contains(opening))
}

fn check_host(host: &str) -> Result<(), UrlError> {
    if is_variable(host) {
        return Err(UrlError::Unexpanded(Part::Host));
    }
    check_separators(host)?;
    if !host.starts_with('/') && host.contains([' ', '=', ';', '@', '(', '/', '<', '"', '\'']) {
        return Err(UrlError::Malformed(Part::Host));
    }
    Ok(())
}

fn check_name(name: &str, part: Part) -> Result<(), UrlError> {
    if has_placeholder(name) {
        return Err(UrlError::Unexpanded(part));
    }
    if name.contains("://") {
        return Err(UrlError::Malformed(part));
    }
    check_separators(name)
}

/// In `shop;password=secret` or `public?sslmode=require`, we'd overlook the parameter.
pub(crate) fn check_separators(text: &str) -> Result<(), UrlError> {
    let pairs = text.split([';', '?', '&', ',', ' ']).filter_map(|piece| piece.split_once('='));
    for (name, value) in pairs {
        let parameter = Parameter::new(name, value);
        if parameter.meaning().is_some() || tls::asks(&parameter) || parameter.check().is_err() {
            return Err(UrlError::Separator);
        }
    }
    Ok(())
}
