# A worker that takes a lock, works, and writes with its fencing token.
# Start two, each in its own terminal:
#   python3 worker.py A 20      works for 20 seconds, longer than its lock
#   python3 worker.py B 0       gets the lock when A's has expired
# Needs: pip install "pymysql[rsa]". MYSQL_HOST, MYSQL_USER, MYSQL_PWD and MYSQL_DATABASE say
# where the server is.
import os, sys, time
import pymysql

name, seconds = sys.argv[1], float(sys.argv[2])
env = os.environ.get
db = pymysql.connect(
    host=env("MYSQL_HOST", "127.0.0.1"),
    port=int(env("MYSQL_TCP_PORT", "3306")),
    user=env("MYSQL_USER", "root"),
    password=env("MYSQL_PWD", ""),
    autocommit=True,
).cursor()
# A new MySQL server has no database to use.
database = env("MYSQL_DATABASE", "test")
if not db.execute("SHOW DATABASES WHERE `Database` = %s", (database,)):
    db.execute(f"CREATE DATABASE `{database}`")
db.connection.select_db(database)
db.execute("""
    CREATE TABLE IF NOT EXISTS lease
        (name varchar(99) PRIMARY KEY, token bigint, expires datetime(6))""")
db.execute("""
    CREATE TABLE IF NOT EXISTS report
        (id int PRIMARY KEY, author text, fence bigint NOT NULL DEFAULT 0)""")
db.execute("INSERT IGNORE INTO lease VALUES ('report', 0, '1970-01-01')")
db.execute("INSERT IGNORE INTO report (id) VALUES (7)")


# Takes the lock for 3 seconds. Returns the token, or None if it's taken.
def acquire():
    taken = db.execute("""
        UPDATE lease
        SET token = LAST_INSERT_ID(token + 1),
            expires = UTC_TIMESTAMP(6) + INTERVAL 3 SECOND
        WHERE name = 'report' AND expires <= UTC_TIMESTAMP(6)""")
    return db.lastrowid if taken else None


while not (token := acquire()):
    time.sleep(0.2)
print(f"{name} has the lock, with token {token}", flush=True)

# Slow work, garbage collection, a suspended laptop.
time.sleep(seconds)

update = "UPDATE report SET author = %s, fence = %s WHERE id = 7 AND fence < %s"
written = db.execute(update, (name, token, token))
answer = "accepted" if written else "rejected: the row has seen a newer token"
print(f"{name}'s write was {answer}")
