# Sets a value that doesn't depend on the old one, once for each token.
# Take the lock, work out the value, and call:
#   set_value(token, 7, 100)
# Returns "done", "rejected" (stop), or "unknown" (it may be written, even
# later). With a new token, work out the value again: the old one is stale.
# Needs: pip install "pymysql[rsa]", and the MYSQL_ variables below.
import logging
import os
from contextlib import closing

import pymysql

log = logging.getLogger(__name__)

# A lost connection, a timeout, or a conflict with another transaction.
TRANSIENT = {1020, 1040, 1053, 1205, 1213, 1317, 1927, 2003, 2006, 2013, 4031}


def connect() -> pymysql.Connection:
    return pymysql.connect(
        host=os.environ.get("MYSQL_HOST", "127.0.0.1"),
        port=int(os.environ.get("MYSQL_TCP_PORT", "3306")),
        user=os.environ.get("MYSQL_USER"),
        password=os.environ.get("MYSQL_PWD", ""),
        database=os.environ.get("MYSQL_DATABASE"),
        autocommit=True,
        read_timeout=20,
        write_timeout=20,
    )


def set_value(token: int, account: int, balance: int) -> str:
    token = int(token)  # as bytes or text, 9 would be higher than 10
    try:
        with closing(connect()) as connection:
            db = connection.cursor()
            db.execute(
                "UPDATE account SET balance = %s, fence = %s"
                " WHERE id = %s AND fence < %s",
                (balance, token, account, token),
            )
            if db.rowcount == 1:
                return "done"

            db.execute("SELECT 1 FROM account WHERE id = %s", (account,))
            if db.fetchone() is None:
                raise LookupError(f"there's no account {account}")
            return "rejected"
    except pymysql.OperationalError as error:
        if error.args[0] not in TRANSIENT:
            raise
        log.warning("token %s: %s", token, error)
        return "unknown"
