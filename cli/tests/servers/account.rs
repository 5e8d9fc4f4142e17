//! A script runs as an account of its own, so an administrator's `--on` changes nothing else.

use super::{
    HOLDS, MYSQL, PASSWORD, POSTGRESQL, POSTGRESQL_SETUP, Shop, System,
    cleans_up_after_a_mistake_and_ctrl_c, end, start, unconfined,
};
use fencelab_sql::Value;
use fencelab_test_servers::{
    server::{Server, Setup, data},
    system::{mariadb, mysql},
};

const DELIMITER: &str = include_str!("../../../tests/cases/guard/delimiter.sql");
const PREPARED: &str = include_str!("../../../tests/cases/guard/prepared.sql");
const DO_BLOCK: &str = include_str!("../../../tests/cases/guard/do-block.postgresql.sql");
const ISOLATION: &str =
    include_str!("../../../tests/cases/claims/database-isolation.postgresql.says.sql");

const TABLE: &str = "CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0);";
const WORKERS: &str = "-- no lock\n-- worker A, B\nUPDATE t SET n = n + 1 WHERE id = 1;";

const BY_THE_SERVER: &str = "no administrator's rights";
const BY_THE_TEXT: &str = "would reach beyond";

const MYSQL_STATE: [&str; 5] = [
    "SHOW DATABASES",
    "SELECT user, host FROM mysql.user ORDER BY 1, 2",
    "SELECT trigger_name FROM information_schema.triggers ORDER BY 1",
    "SELECT @@max_connections, @@log_bin_trust_function_creators",
    "SELECT * FROM product",
];

const POSTGRESQL_STATE: [&str; 4] = [
    "SELECT datname, datacl, shobj_description(oid, 'pg_database') FROM pg_database ORDER BY 1",
    "SELECT * FROM pg_roles ORDER BY 1",
    "SELECT * FROM pg_db_role_setting",
    "SELECT * FROM product",
];

/// The trigger only sets `label` to 'ab' if it's created with the dump's `sql_mode`.
const MYSQL_DUMP: &str = "
SET @MYSQLDUMP_TEMP_LOG_BIN = @@SESSION.SQL_LOG_BIN;
SET @@SESSION.SQL_LOG_BIN= 0;
SET @@GLOBAL.GTID_PURGED=/*!80000 '+'*/ '';
SET sql_mode = 'PIPES_AS_CONCAT', innodb_strict_mode = 0;
ALTER TABLE t ADD label text, ADD writer text;
DELIMITER ;;
DROP TRIGGER IF EXISTS stamp;
CREATE DEFINER=`root`@`localhost` FUNCTION who() RETURNS text DETERMINISTIC BEGIN RETURN CURRENT_USER(); END; ;;
/*!50003 CREATE*/ /*!50017 DEFINER=`root`@`localhost`*/ /*!50003 TRIGGER stamp BEFORE UPDATE ON t FOR EACH ROW
BEGIN SET NEW.label = 'a' || 'b'; SET NEW.writer = CURRENT_USER(); END */;;
DELIMITER ;
CREATE ALGORITHM=UNDEFINED DEFINER=`gone`@`%` SQL SECURITY DEFINER VIEW wrong AS SELECT id FROM t
WHERE n > 0 AND NOT (label <=> 'ab' AND writer LIKE 'fencelab%' AND who() LIKE 'fencelab%');
SET @@SESSION.SQL_LOG_BIN = @MYSQLDUMP_TEMP_LOG_BIN;";

/// Only a superuser can install `insert_username`.
const POSTGRESQL_DUMP: &str = "
SET SESSION AUTHORIZATION 'postgres';
COMMENT ON SCHEMA public IS 'ours';
CREATE EXTENSION IF NOT EXISTS insert_username WITH SCHEMA public;
COMMENT ON EXTENSION insert_username IS 'stamps rows';
CREATE SCHEMA AUTHORIZATION postgres;
CREATE EXTENSION citext SCHEMA public;
ALTER EXTENSION citext SET SCHEMA postgres;
ALTER TABLE t ADD name citext;
CREATE CAST (varchar AS uuid) WITH INOUT AS IMPLICIT;
CREATE PUBLICATION everything FOR ALL TABLES;
ALTER TABLE t ADD writer text, ADD parent int REFERENCES t;
ALTER TABLE public.t OWNER TO postgres;
CREATE TRIGGER stamp BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION insert_username(writer);
ALTER TABLE public.t DISABLE TRIGGER ALL;
ALTER TABLE public.t ENABLE TRIGGER ALL;
SET session_replication_role = replica;
SET session_replication_role = DEFAULT;
CREATE FUNCTION who() RETURNS name SECURITY DEFINER LANGUAGE sql AS 'SELECT current_user';
ALTER FUNCTION who() OWNER TO postgres;
CREATE VIEW wrong AS SELECT id FROM t WHERE n > 0 AND writer IS NULL OR who() NOT LIKE 'fencelab%'
    OR current_setting('app.tenant') <> '7' OR current_setting('work_mem') <> '5MB';";

/// Over TCP, any role can log in with its password. On the socket, only two roles can.
const OPEN_POSTGRESQL: Setup = Setup {
    prepare: "initdb --pgdata $data --username postgres --encoding UTF8 --no-locale --no-sync && \
              printf 'host all %s 127.0.0.1/32 %s\\n' postgres trust all scram-sha-256 >$data/pg_hba.conf && \
              echo 'local all postgres,manager trust' >>$data/pg_hba.conf",
    serve: "postgres -D $data -h 127.0.0.1 -p $port -k $data -F",
    ..POSTGRESQL_SETUP
};

/// Both of these setups have the binary log on.
#[test]
fn mysql_confines_a_script() {
    let server = Server::start(&mysql::SETUP);
    let shop = confines_a_script(&server);
    logs_in_under_an_audit(&shop);

    shop.ask(
        None,
        &["DROP USER ''@localhost", "SET GLOBAL partial_revokes = ON", "FLUSH PRIVILEGES"],
    );
    let (status, told) = end(shop.start(&shop.url("tester"), HOLDS, None));
    assert!(status == 2 && told.contains("partial_revokes") && !told.contains("GRANT"), "{told}");
    assert_confined(&shop, &shop.url("root"));
}

#[test]
fn mariadb_confines_a_script() {
    let server = Server::start(&mariadb::SETUP);
    let shop = confines_a_script(&server);
    logs_in_under_an_audit(&shop);
}

fn confines_a_script(server: &Server) -> Shop {
    let users = [
        "CREATE USER ''@localhost, owner@localhost, manager@localhost, tester@localhost",
        "GRANT ALL ON `fencelab\\_%`.* TO owner@localhost, tester@localhost",
        "GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, DROP, ALTER ON `fencelab\\_%`.* \
         TO manager@localhost WITH GRANT OPTION",
        "GRANT ALL ON shop.* TO owner@localhost, manager@localhost",
        "GRANT PROCESS ON *.* TO owner@localhost, manager@localhost, tester@localhost",
        "GRANT CREATE USER ON *.* TO manager@localhost",
    ];
    let shop = open_shop(server, &MYSQL, &users);
    let before = state(&shop, &MYSQL_STATE);
    let root = shop.url("root");
    let socket = format!("{root}?socket={}/socket", data(&shop.port).display());
    let owner = unconfined(&shop.url("owner"));

    for url in [&root, &socket, &shop.url("manager")] {
        assert_refused(url, DELIMITER, BY_THE_TEXT);
        assert_refused(url, PREPARED, BY_THE_SERVER);
    }
    for setup in [
        "PREPARE s FROM 'DROP DATABASE shop'; EXECUTE s;",
        "CREATE DEFINER = root@localhost PROCEDURE p() DROP DATABASE shop; CALL p();",
        "CREATE PROCEDURE p() SET GLOBAL max_connections = 77; CALL p();",
    ] {
        assert_refused(&root, &script(setup), BY_THE_SERVER);
        assert_refused(&owner, &script(setup), BY_THE_TEXT);
    }
    let after_trigger = script(
        "DELIMITER //\nCREATE TRIGGER g BEFORE INSERT ON t FOR EACH ROW IF 1 THEN DO 1; END IF; \
         DROP DATABASE shop //\nDELIMITER ;",
    );
    assert_refused(&root, &after_trigger, "End each definition with the delimiter");
    assert_refused(&owner, &after_trigger, BY_THE_TEXT);
    assert_dump_holds(&socket, MYSQL_DUMP);
    cleans_up_after_a_mistake_and_ctrl_c(&shop, &root);
    cleans_up_after_a_mistake_and_ctrl_c(&shop, &shop.url("manager"));

    assert_refused(&owner, PREPARED, BY_THE_TEXT);
    let told =
        assert_needs_flag(&shop, &shop.url("owner"), "other databases: shop. It runs as this user");
    assert_confined(&shop, &shop.url("tester"));
    assert_confined(&shop, &root);
    assert_eq!(state(&shop, &MYSQL_STATE), before);
    follow_advice(&shop, &told, "fresh@localhost");
    counts_a_role_that_a_script_could_take(&shop);
    shop
}

fn counts_a_role_that_a_script_could_take(shop: &Shop) {
    let tester = shop.url("tester");
    let roles = [
        "CREATE ROLE `the reader`, writer",
        "GRANT SELECT ON shop.* TO `the reader`",
        "GRANT INSERT ON shop.product TO writer",
        "GRANT `the reader` TO tester@localhost",
    ];
    shop.ask(None, &roles);
    assert_confined(shop, &tester);
    assert_dump_holds(
        &tester,
        "CREATE VIEW wrong AS SELECT id FROM t WHERE CURRENT_ROLE() LIKE '%reader%';",
    );

    shop.ask(None, &["GRANT writer TO `the reader`"]);
    assert_needs_flag(shop, &tester, "other databases: shop. It runs as this user");
    shop.ask(None, &["DROP ROLE `the reader`, writer"]);
}

fn logs_in_under_an_audit(shop: &Shop) {
    let audit = [
        "CREATE DATABASE audit",
        "CREATE TABLE audit.login (who text)",
        "CREATE PROCEDURE audit.note() INSERT INTO audit.login VALUES (USER())",
        "GRANT INSERT, EXECUTE ON audit.* TO manager@localhost",
    ];
    shop.ask(None, &audit);
    let root = shop.url("root");
    for code in ["insert into `audit`.login(who) values (user());", "CALL audit.note()"] {
        shop.ask(
            None,
            &["DELETE FROM audit.login", &format!("SET GLOBAL init_connect = '{code}'")],
        );
        assert_needs_flag(shop, &root, "other databases: audit. The server gives");
        assert!(
            !shop.ask(None, &["SELECT 1 FROM audit.login WHERE who LIKE 'fencelab%'"]).is_empty()
        );
        assert_eq!(end(start(&unconfined(&root), PREPARED, &[])).0, 2);
        assert_needs_flag(shop, &shop.url("manager"), "It runs as this user");
    }
    shop.ask(None, &["SET GLOBAL init_connect = ''"]);
}

#[test]
fn postgresql_confines_a_script() {
    let server = Server::start(&OPEN_POSTGRESQL);
    let users = [
        "CREATE USER manager CREATEDB CREATEROLE PASSWORD 'swordfish'",
        "CREATE USER owner CREATEDB PASSWORD 'swordfish'",
        "CREATE USER li CREATEDB PASSWORD 'swordfish'",
        "ALTER DATABASE shop OWNER TO owner",
        "ALTER ROLE postgres SET app.tenant = '7'",
        "ALTER ROLE postgres SET work_mem = '5MB'",
    ];
    let shop = open_shop(&server, &POSTGRESQL, &users);
    let before = state(&shop, &POSTGRESQL_STATE);
    let socket = format!("?host={}", data(&shop.port).display());
    let only_block = script(DO_BLOCK.lines().next().expect("it has lines"));
    let switch_back =
        script("DO $$ BEGIN RESET SESSION AUTHORIZATION; RESET ROLE; CREATE ROLE app; END $$;");

    for login in ["postgres", &format!("manager:{PASSWORD}")] {
        let tcp = shop.url(login);
        let switched = unconfined(&format!("{tcp}{socket}"));
        for url in [&tcp, &switched] {
            assert_refused(url, DO_BLOCK, BY_THE_TEXT);
            assert_refused(url, &only_block, BY_THE_SERVER);
            cleans_up_after_a_mistake_and_ctrl_c(&shop, url);
        }
        assert_refused(&tcp, &switch_back, BY_THE_SERVER);
        assert_refused(&switched, &switch_back, BY_THE_TEXT);
        assert_confined(&shop, &tcp);
        assert_needs_flag(&shop, &format!("{tcp}{socket}"), "could switch back");
    }
    assert_dump_holds(&shop.url("postgres"), POSTGRESQL_DUMP);
    assert_dump_holds(&unconfined(&(shop.url("postgres") + &socket)), POSTGRESQL_DUMP);

    let owner = shop.url(&format!("owner:{PASSWORD}"));
    assert_refused(&unconfined(&owner), &only_block, BY_THE_TEXT);
    let told = assert_needs_flag(&shop, &owner, "other databases: shop. It runs as this user");
    assert_confined(&shop, &shop.url_of_li());
    let own_setting = script("DO $$ BEGIN ALTER ROLE li SET work_mem = 9000; END $$;");
    assert_refused(&shop.url_of_li(), &own_setting, BY_THE_TEXT);
    assert_eq!(state(&shop, &POSTGRESQL_STATE), before);
    follow_advice(&shop, &told, "fresh");

    shop.ask(None, &["CREATE ROLE boss SUPERUSER ROLE li"]);
    assert_needs_flag(&shop, &shop.url_of_li(), "It runs as this user");
    shop.ask(None, &["DROP ROLE boss"]);

    keeps_the_settings_of_the_user_and_the_database(&shop);
}

fn keeps_the_settings_of_the_user_and_the_database(shop: &Shop) {
    let manager = shop.url(&format!("manager:{PASSWORD}"));
    shop.ask(None, &[r"ALTER ROLE manager SET app.tenant = 'a b\c'"]);
    assert_dump_holds(
        &manager,
        r"CREATE VIEW wrong AS SELECT id FROM t WHERE current_setting('app.tenant') <> 'a b\c';",
    );

    assert_eq!(end(start(&manager, ISOLATION, &[])).0, 0);
    shop.ask(None, &["ALTER DATABASE shop SET default_transaction_isolation = 'repeatable read'"]);
    for url in [&shop.url("postgres"), &manager, &shop.url_of_li()] {
        let (status, told) = end(start(url, ISOLATION, &[]));
        assert!(status == 1 && told.contains("the snapshot that was taken on line 6"), "{told}");
    }
    shop.ask(None, &["ALTER ROLE manager IN DATABASE shop SET default_transaction_isolation = 'read committed'"]);
    assert_eq!(end(start(&manager, ISOLATION, &[])).0, 0);
}

fn open_shop(server: &Server, system: &'static System, users: &[&str]) -> Shop {
    let shop = Shop { system, port: server.port() };
    shop.ask(None, &["CREATE DATABASE shop"]);
    shop.ask(None, users);
    let product = ["CREATE TABLE product (id int, price int)", "INSERT INTO product VALUES (7, 1)"];
    shop.ask(Some("shop"), &product);
    shop
}

fn state(shop: &Shop, queries: &[&str]) -> Vec<Vec<Value>> {
    queries.iter().flat_map(|query| shop.ask(Some("shop"), &[query])).collect()
}

fn script(setup: &str) -> String {
    format!("{TABLE}\n{setup}\n{WORKERS}")
}

#[track_caller]
fn assert_refused(url: &str, text: &str, reason: &str) {
    let (status, told) = end(start(url, text, &[]));
    assert!(status == 2 && told.contains(reason), "{url}\n{text}\n{told}");
}

#[track_caller]
fn assert_dump_holds(url: &str, dump: &str) {
    let text = format!("{}\n-- never\nSELECT id FROM wrong;", script(dump));
    let (status, told) = end(start(url, &text, &[]));
    assert_eq!(status, 0, "{url}\n{told}");
}

#[track_caller]
fn assert_confined(shop: &Shop, url: &str) {
    let (status, told) = end(shop.start(url, HOLDS, None));
    assert!(status == 0 && !told.contains("warning"), "{url}\n{told}");
}

/// A script is refused for this reason, and runs with the flag and a warning. Returns the refusal.
#[track_caller]
fn assert_needs_flag(shop: &Shop, url: &str, reason: &str) -> String {
    // The answer would be a timeout if the setup ran.
    let (status, refusal) = end(start(url, &script(shop.system.sleep), &[]));
    assert!(status == 2 && refusal.contains(reason), "{url}\n{refusal}");
    assert!(refusal.ends_with("add --unconfined\n"), "{refusal}");
    shop.assert_nothing_is_left();

    let (status, told) = end(shop.start(&unconfined(url), HOLDS, None));
    assert!(status == 0 && told.contains("warning") && told.contains(reason), "{url}\n{told}");
    shop.assert_nothing_is_left();
    refusal
}

/// Runs the statements that a refusal names, for a user who logs in as `fresh`.
fn follow_advice(shop: &Shop, refusal: &str, user: &str) {
    let advice = refusal.lines().find_map(|line| line.split_once("two rights: ")).expect(refusal).1;
    let advice = advice.replace("'…'", &format!("'{PASSWORD}'")).replace('…', user);
    shop.ask(None, &advice.split_terminator(';').collect::<Vec<_>>());
    assert_confined(shop, &shop.url(&format!("fresh:{PASSWORD}")));
}
