//! An address and its variables lead `--on` to the same server and settings as they lead psql.

use fencelab_sql::Value;
use fencelab_test_servers::{
    server::{Server, Setup, data},
    system::postgresql,
};
use std::{env, process::Command};

const WITH_SOCKET: Setup =
    Setup { serve: "postgres -D $data -h 127.0.0.1 -p $port -k $data -F", ..postgresql::SETUP };

const WHERE_WE_ARE: &str = "SELECT concat_ws(' ', inet_server_addr(), current_setting('port'), \
    current_database(), current_setting('default_transaction_isolation'))";

const SERIALIZABLE: &str = "-c default_transaction_isolation=serializable";

#[test]
fn postgresql_is_found_as_psql_finds_it() {
    let servers = [Server::start(&WITH_SOCKET), Server::start(&WITH_SOCKET)];
    let [first, second] = servers.each_ref().map(Server::port);
    let socket = data(&second).display().to_string();
    let url = format!("postgresql://postgres@127.0.0.1:{first}/postgres");
    let without_server = "postgresql://postgres@/postgres".to_owned();
    let hosts = format!("{socket},127.0.0.1");
    let ports = format!("{second},{first}");

    for (address, variables) in [
        (format!("postgresql://postgres@127.0.0.1:{second}/postgres?host={socket}"), vec![]),
        (format!("{url}?host={socket}&port={second}"), vec![]),
        (format!("{url}?host=127.0.0.1&port={first}&host={socket}&port={second}"), vec![]),
        (format!("{url}?port={second}&dbname=template1"), vec![]),
        (url.clone(), vec![("PGHOST", &*socket), ("PGPORT", &second)]),
        (without_server.clone(), vec![("PGHOST", &hosts), ("PGPORT", &ports)]),
        (
            without_server,
            vec![("PGHOST", &socket), ("PGPORT", &second), ("PGHOSTADDR", "127.0.0.1")],
        ),
        (format!("{url}?hostaddr=&target_session_attrs=primary"), vec![("PGHOSTADDR", "::1")]),
        (url.clone(), vec![("PGTARGETSESSIONATTRS", "prefer-standby")]),
        (url.clone(), vec![("PGOPTIONS", SERIALIZABLE)]),
        (format!("{url}?options=-cwork_mem%3D5MB"), vec![("PGOPTIONS", SERIALIZABLE)]),
    ] {
        let expected = Value::Text(ask_psql(&address, &variables));
        assert_eq!(ask_our_driver(&address, &variables), expected, "{address} {variables:?}");
    }
}

fn ask_psql(address: &str, variables: &[(&str, &str)]) -> String {
    let mut psql = Command::new("psql");
    psql.args(["--no-psqlrc", "--no-align", "--tuples-only", "--command", WHERE_WE_ARE, address]);
    psql.env_clear().envs(variables.iter().copied());
    psql.env("PATH", env::var_os("PATH").unwrap_or_default());
    let output = psql.output().expect("psql is installed");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).trim().to_owned()
}

fn ask_our_driver(address: &str, variables: &[(&str, &str)]) -> Value {
    let variable = |wanted: &str| {
        variables.iter().find(|(name, _)| *name == wanted).map(|(_, value)| (*value).to_owned())
    };
    let connector = fencelab_sql_drivers::connector(address, &variable).expect(address);
    let mut connection = connector.connect(None).expect(address);
    connection.run(&[WHERE_WE_ARE.to_owned()]).expect(address)[0].rows[0][0].clone()
}
