//! Turns an address into the `postgres` crate's configuration, and fills its gaps as libpq would.

use crate::{
    Environment, UrlError,
    address::{self, Address},
    login::PasswordDoubt,
    parameter::Meaning,
    pgpass::{self, DEFAULT_SOCKET_FOLDERS, Login, PasswordFile},
    tls,
};
use postgres::{Config, config::TargetSessionAttrs};
use std::path::Path;

const DEFAULT_PORT: u16 = 5432;

/// The parameters that the driver reads by itself, each with the variable that has its default.
const DRIVER_PARAMETERS: [(&str, Option<&str>); 11] = [
    ("connect_timeout", Some("PGCONNECT_TIMEOUT")),
    ("hostaddr", Some("PGHOSTADDR")),
    ("keepalives", None),
    ("keepalives_idle", None),
    ("keepalives_interval", None),
    ("keepalives_retries", None),
    ("load_balance_hosts", None),
    ("options", Some("PGOPTIONS")),
    ("sslnegotiation", None),
    ("target_session_attrs", Some("PGTARGETSESSIONATTRS")),
    ("tcp_user_timeout", None),
];

/// With one of these, psql may reach another server than the address says, or refuse that one.
const UNSUPPORTED_VARIABLES: [&str; 3] = ["PGSERVICE", "PGREQUIREPEER", "PGREQUIREAUTH"];

pub(crate) struct Settings {
    /// Has the password for the address's database, and so the check's own database gets it too.
    pub(crate) config: Config,
    /// The first host and its port.
    pub(crate) address: String,
    /// From the address or `PGDATABASE`.
    pub(crate) database: Option<String>,
    pub(crate) password_doubt: Option<PasswordDoubt>,
}

pub(crate) fn settings(address: &Address, variable: Environment) -> Result<Settings, UrlError> {
    if let Some(name) = tls::variable_that_asks(&address.parameters, variable) {
        return Err(UrlError::TlsVariable(name));
    }
    if let Some(name) =
        UNSUPPORTED_VARIABLES.into_iter().find(|name| filled(variable, name).is_some())
    {
        return Err(UrlError::UnsupportedVariable(name));
    }
    let mut config = driver_config(address, variable)?;
    let servers = servers(address, variable)?;
    for (host, port) in &servers {
        config.host(host).port(*port);
    }
    let database = address.database.clone().or_else(|| filled(variable, "PGDATABASE"));
    config.dbname(database.as_deref().unwrap_or("postgres"));
    config.application_name("fencelab");
    let user = address.user.clone().or_else(|| filled(variable, "PGUSER"));
    if let Some(user) = user.or_else(|| whoami::username().ok()) {
        config.user(&user);
    }
    let mut password_doubt = PasswordDoubt::of(address);
    if let Some(password) = &address.password {
        config.password(password);
    } else if let Some(password) = filled(variable, "PGPASSWORD") {
        config.password(password);
    } else {
        match PasswordFile::open(address.value(Meaning::PasswordFile), variable) {
            PasswordFile::Read(lines) => add_password(&mut config, &servers, &lines),
            PasswordFile::Exposed(path) => password_doubt = Some(PasswordDoubt::ExposedFile(path)),
        }
    }
    let (host, port) = &servers[0];
    let host = config.get_hostaddrs().first().map_or_else(|| host.clone(), ToString::to_string);
    Ok(Settings { config, address: address::host_and_port(&host, *port), database, password_doubt })
}

/// An empty variable counts as unset.
fn filled(variable: Environment, name: &str) -> Option<String> {
    variable(name).filter(|value| !value.is_empty())
}

fn driver_config(address: &Address, variable: Environment) -> Result<Config, UrlError> {
    let mut keywords = String::new();
    let mut config = Config::new();
    for (name, variable_name) in DRIVER_PARAMETERS {
        let parameter = address.parameters.iter().rfind(|parameter| parameter.name == name);
        let (value, error) = if let Some(parameter) = parameter {
            (parameter.value.clone(), UrlError::Value(name))
        } else if let Some(variable_name) = variable_name
            && let Some(value) = filled(variable, variable_name)
        {
            (value, UrlError::VariableValue(variable_name))
        } else {
            continue;
        };
        let value = match (name, value.as_str()) {
            ("hostaddr", list) if list.split(',').all(str::is_empty) => continue,
            // The driver only asks whether a server can write, which a check has to.
            ("target_session_attrs", "primary" | "prefer-standby") => "read-write",
            ("target_session_attrs", "standby") => "read-only",
            (_, value) => value,
        };
        let value = value.replace('\\', r"\\").replace('\'', r"\'");
        keywords += &format!("{name}='{value}' ");
        // We parse after each parameter, since the driver's error doesn't have a name for us.
        config = keywords.parse().map_err(|_| error)?;
    }
    match address.value(Meaning::ServerType) {
        None | Some("any") => {}
        Some("primary" | "master") => {
            config.target_session_attrs(TargetSessionAttrs::ReadWrite);
        }
        Some(_) => return Err(UrlError::Value("targetServerType")),
    }
    Ok(config)
}

/// Each host with its port, in the order in which we try them. There's at least one.
fn servers(address: &Address, variable: Environment) -> Result<Vec<(String, u16)>, UrlError> {
    let mut hosts = hosts(address, variable);
    let mut ports = ports(address, variable)?;
    if let Some(socket) = address.value(Meaning::Socket) {
        // pg8000 names the socket's file, whose name ends with the port.
        let (folder, port) = socket.split_once("/.s.PGSQL.").unwrap_or((socket, ""));
        if !folder.starts_with('/') {
            return Err(UrlError::Value("socket"));
        }
        hosts = vec![folder.to_owned()];
        if let Some(port) = address::port(port)? {
            ports = vec![port];
        }
    }
    if let [port] = ports[..] {
        ports = vec![port; hosts.len()];
    }
    if ports.len() != hosts.len() {
        return Err(UrlError::Hosts);
    }

    let mut servers = Vec::new();
    for (host, port) in hosts.into_iter().zip(ports) {
        if host.is_empty() {
            // Without a host, libpq takes its socket, while other clients take localhost.
            servers.extend(default_socket_folder(port).map(|folder| (folder.to_owned(), port)));
            servers.push(("localhost".to_owned(), port));
        } else {
            servers.push((host, port));
        }
    }
    Ok(servers)
}

/// The last `host=` replaces the URL's own hosts. An empty name stands for the default.
fn hosts(address: &Address, variable: Environment) -> Vec<String> {
    let in_url: Vec<_> = address.endpoints.iter().map(|endpoint| &*endpoint.host).collect();
    let sources = [
        address.value(Meaning::Host).map(str::to_owned),
        Some(in_url.join(",")),
        address.value(Meaning::HostAddress).map(str::to_owned),
        variable("PGHOST"),
        variable("PGHOSTADDR"),
    ];
    let list = sources.into_iter().flatten().find(|list| !list.is_empty()).unwrap_or_default();
    list.split(',').map(str::to_owned).collect()
}

/// The last `port=` replaces the URL's own ports. `PGPORT` doesn't fill the gaps of a list.
fn ports(address: &Address, variable: Environment) -> Result<Vec<u16>, UrlError> {
    if let Some(list) = address.value(Meaning::Port) {
        return port_list(list);
    }
    let endpoints = &address.endpoints;
    if endpoints.len() > 1 || endpoints.iter().any(|endpoint| endpoint.port.is_some()) {
        return Ok(endpoints
            .iter()
            .map(|endpoint| endpoint.port.unwrap_or(DEFAULT_PORT))
            .collect());
    }
    port_list(&variable("PGPORT").unwrap_or_default())
        .map_err(|_| UrlError::VariableValue("PGPORT"))
}

fn port_list(list: &str) -> Result<Vec<u16>, UrlError> {
    list.split(',').map(|port| Ok(address::port(port.trim())?.unwrap_or(DEFAULT_PORT))).collect()
}

fn default_socket_folder(port: u16) -> Option<&'static str> {
    let file = format!(".s.PGSQL.{port}");
    DEFAULT_SOCKET_FOLDERS.into_iter().find(|folder| Path::new(folder).join(&file).exists())
}

/// The driver sends one password to each host that it tries, so the file has to give all the same one.
fn add_password(config: &mut Config, servers: &[(String, u16)], lines: &str) {
    let database = config.get_dbname().unwrap_or_default();
    let user = config.get_user().unwrap_or_default();
    let logins = servers.iter().map(|(host, port)| Login { host, port: *port, database, user });
    let mut passwords: Vec<_> = logins.map(|login| pgpass::password(lines, &login)).collect();
    passwords.dedup();
    if let [Some(password)] = passwords.as_slice() {
        config.password(password);
    }
}
