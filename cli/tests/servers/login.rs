//! `--on` finds a password in `.pgpass`, and tells a missing database and a full server from a
//! refused login.

use super::{
    ACCOUNTS, HOLDS, MYSQL, MYSQL_SETUP, PASSWORD, POSTGRESQL, POSTGRESQL_SETUP, Shop, end,
};
use fencelab_test_servers::server::Server;
use std::{
    fs::{self, Permissions},
    os::unix::fs::PermissionsExt,
    path::Path,
    process::{Command, Stdio},
};

#[test]
fn postgresql_says_why_it_refuses() {
    let server = Server::start(&POSTGRESQL_SETUP);
    let shop = Shop { system: &POSTGRESQL, port: server.port() };
    shop.ask(None, POSTGRESQL.users);
    let (status, told) = end(shop.start(&shop.url_of_li(), HOLDS, None));
    assert!(status == 2 && told.contains("doesn't have that database"), "{told}");

    shop.ask(None, &["CREATE DATABASE shop"]);
    let (status, told) = end(shop.start(&shop.url("stranger"), HOLDS, None));
    assert!(status == 2 && told.contains("pg_hba.conf on") && !told.contains("TLS"), "{told}");

    reads_the_password_file(&shop);
    notices_a_placeholder_for_the_password(&shop);
    needs_a_connection_for_each_worker_plus_one(&shop, "ALTER USER li CONNECTION LIMIT");
}

#[test]
fn mysql_says_why_it_refuses() {
    let server = Server::start(&MYSQL_SETUP);
    let shop = Shop { system: &MYSQL, port: server.port() };
    shop.ask(None, MYSQL.users);
    notices_a_placeholder_for_the_password(&shop);
    // The address's database doesn't exist, and a check on MySQL doesn't need it.
    needs_a_connection_for_each_worker_plus_one(&shop, "ALTER USER li WITH MAX_USER_CONNECTIONS");
}

/// The script has two workers.
fn needs_a_connection_for_each_worker_plus_one(shop: &Shop, set_limit: &str) {
    shop.ask(None, &[&format!("{set_limit} 2")]);
    let (status, told) = end(shop.start(&shop.url_of_li(), HOLDS, None));
    assert!(status == 2 && told.contains("one for each worker, plus one"), "{told}");
    shop.assert_nothing_is_left();

    shop.ask(None, &[&format!("{set_limit} 3")]);
    let (status, told) = end(shop.start(&shop.url_of_li(), HOLDS, None));
    assert_eq!(status, 0, "{told}");
    shop.assert_nothing_is_left();
}

fn notices_a_placeholder_for_the_password(shop: &Shop) {
    let (status, told) = end(shop.start(&shop.url("li:${SECRET}"), HOLDS, None));
    assert!(status == 2 && told.contains("looks like a variable"), "{told}");
    assert!(!told.contains("SECRET"), "{told}");
}

/// The line is for `shop` alone, and has to open the check's own database too.
fn reads_the_password_file(shop: &Shop) {
    let home = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("home-{}", shop.port));
    fs::create_dir_all(&home).expect("the folder is ours");
    let file = home.join(".pgpass");
    let lines = format!("*:*:blog:li:wrong\n127.0.0.1:{}:shop:li:{PASSWORD}\n", shop.port);
    fs::write(&file, lines).expect("written");
    fs::write(home.join("script.sql"), format!("{ACCOUNTS}{HOLDS}")).expect("written");
    let keywords = format!("host=127.0.0.1 port={} dbname=shop user=li", shop.port);

    fs::set_permissions(&file, Permissions::from_mode(0o600)).expect("the file is ours");
    for (address, variable) in [
        (keywords.clone(), Some(("HOME", home.as_path()))),
        (shop.url("li"), Some(("PGPASSFILE", file.as_path()))),
        (format!("{keywords} passfile=.pgpass"), None),
    ] {
        let (status, told) = explore(&home, &address, variable);
        assert_eq!(status, 0, "{address}: {told}");
    }

    fs::set_permissions(&file, Permissions::from_mode(0o644)).expect("the file is ours");
    let (status, told) = explore(&home, &keywords, Some(("HOME", &home)));
    assert!(status == 2 && told.contains(&format!("chmod 600 {}", file.display())), "{told}");
    fs::remove_dir_all(&home).expect("the folder is ours");
}

fn explore(folder: &Path, address: &str, variable: Option<(&str, &Path)>) -> (i32, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_fencelab"));
    command.args(["explore", "script.sql", "--lang", "en", "--on", address]);
    command.current_dir(folder).env_clear().envs(variable);
    let run = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn();
    end(run.expect("the command was built"))
}
