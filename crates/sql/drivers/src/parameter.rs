//! Knows what the parameters of other clients mean. We ignore those that are on no list here, in
//! `tls` or among a driver's own: they configure pools, character sets, time zones and the like.

use crate::UrlError;

/// Parameters that pick a server through a file, a plugin or a proxy, or that restrict which server
/// may get the password. If we ignored one, we might run the script on the wrong server.
const UNSUPPORTED: [&str; 25] = [
    "address",
    "cloudSqlInstance",
    "default_file",
    "default_group",
    "dnsSrv",
    "dsn",
    "hostname",
    "named_pipe",
    "namedPipePath",
    "option_files",
    "pipe",
    "propertiesTransform",
    "proxy",
    "read_default_file",
    "read_default_group",
    "require_auth",
    "requirepeer",
    "server",
    "serverName",
    "service",
    "servicefile",
    "socketFactory",
    "socketFactoryArg",
    "socksProxyHost",
    "unixSocketPath",
];

/// Parameters whose value is SQL or a list of settings, spelled as by [`Parameter::key`].
const SESSION_SETUPS: [&str; 4] = ["initcommand", "initsql", "sessionvariables", "variables"];

pub(crate) struct Parameter {
    pub(crate) name: String,
    pub(crate) value: String,
}

/// What clients have several names for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Meaning {
    Host,
    HostAddress,
    Port,
    Socket,
    User,
    Password,
    PasswordFile,
    Database,
    /// JDBC's choice among a primary and its standbys.
    ServerType,
}

impl Parameter {
    pub(crate) fn new(name: &str, value: &str) -> Self {
        Self { name: name.to_owned(), value: value.to_owned() }
    }

    /// The name in small letters and without `_` and `-`, so `sslMode` and `ssl-mode` are the same.
    pub(crate) fn key(&self) -> String {
        key(&self.name)
    }

    pub(crate) fn meaning(&self) -> Option<Meaning> {
        Some(match &*self.key() {
            "host" | "pghost" => Meaning::Host,
            "hostaddr" => Meaning::HostAddress,
            "port" | "pgport" | "portnumber" => Meaning::Port,
            "socket" | "unixsocket" | "unixsock" | "localsocket" | "socketpath" => Meaning::Socket,
            "user" | "username" | "uid" | "pguser" => Meaning::User,
            "password" | "passwd" | "pass" | "pwd" | "pgpassword" => Meaning::Password,
            "passfile" => Meaning::PasswordFile,
            "dbname" | "database" | "databasename" | "db" | "pgdbname" | "pgdatabase" => {
                Meaning::Database
            }
            "targetservertype" => Meaning::ServerType,
            _ => return None,
        })
    }

    /// Refuses a parameter that we can neither follow nor ignore.
    pub(crate) fn check(&self) -> Result<(), UrlError> {
        let own_key = self.key();
        if let Some(name) = UNSUPPORTED.into_iter().find(|name| key(name) == own_key) {
            return Err(UrlError::Unsupported(name));
        }
        let value = self.value.to_lowercase();
        if own_key == "protocol" && value != "tcp" {
            return Err(UrlError::Unsupported("protocol"));
        }
        let is_setup = SESSION_SETUPS.contains(&&*own_key);
        if own_key.contains("isolation") || is_setup && value.contains("isolation") {
            return Err(UrlError::Isolation);
        }
        Ok(())
    }
}

fn key(name: &str) -> String {
    name.trim().to_lowercase().replace(['_', '-'], "")
}
