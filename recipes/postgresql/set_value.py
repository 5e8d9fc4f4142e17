# Sets a value that doesn't depend on the old one, once for each token.
# Take the lock, work out the value, and call:
#   set_value(token, 7, 100)
# Returns "done", "rejected" (stop), or "unknown" (it may be written, even
# later). With a new token, work out the value again: the old one is stale.
# Needs: pip install "psycopg[binary]", and PGHOST, PGUSER, PGPASSWORD and
# PGDATABASE in the environment.
import logging
from contextlib import closing

import psycopg

log = logging.getLogger(__name__)


def connect() -> psycopg.Connection:
    return psycopg.connect(
        autocommit=True,
        connect_timeout=20,
        keepalives_idle=10,
        keepalives_interval=5,
        tcp_user_timeout=20_000,
        # PgBouncer refuses `options`: there, set this with ALTER ROLE instead.
        options="-c statement_timeout=10s",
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
    except psycopg.OperationalError as error:
        log.warning("token %s: %s", token, error)
        return "unknown"
