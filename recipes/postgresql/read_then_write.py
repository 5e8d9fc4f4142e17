# One try at a debit that counts once for each key. Call it through retry.py:
#   retry(lock, lambda token: debit(token, 7, "order-1", 10))
# Returns ("done", "paid" or "insufficient"), ("rejected", None) if this try
# took no money, or ("unknown", None) if it may have.
# Needs: pip install "psycopg[binary]", and PGHOST, PGUSER, PGPASSWORD and
# PGDATABASE in the environment.
import logging
from contextlib import closing

import psycopg

log = logging.getLogger(__name__)

# A lost connection, a timeout, or a conflict with another transaction.
TRANSIENT = (
    psycopg.OperationalError,
    psycopg.errors.IdleInTransactionSessionTimeout,
)


def connect() -> psycopg.Connection:
    return psycopg.connect(
        autocommit=True,
        connect_timeout=20,
        keepalives_idle=10,
        keepalives_interval=5,
        tcp_user_timeout=20_000,
        # The second timeout frees the row if we're paused while we lock it.
        # PgBouncer refuses `options`: there, set both with ALTER ROLE instead.
        options="-c statement_timeout=10s"
        " -c idle_in_transaction_session_timeout=30s",
    )


def debit(
    token: int, account: int, key: str, amount: int
) -> tuple[str, str | None]:
    token = int(token)  # as bytes or text, 9 would be higher than 10
    if not 0 < len(key.encode()) <= 200:
        raise ValueError("the key must have 1 to 200 bytes")
    if not isinstance(amount, int) or amount <= 0:
        raise ValueError("the amount must be a positive integer")

    try:
        # Closing the connection rolls back what isn't committed.
        with closing(connect()) as connection:
            db = connection.cursor()

            # 1. Raise the fence. This commits, and shuts out older tries.
            db.execute(
                "UPDATE account SET fence = %s WHERE id = %s AND fence < %s",
                (token, account, token),
            )
            raised = db.rowcount == 1

            # 2. Read from the primary, and do your work. Write nothing yet.
            db.execute("SELECT balance FROM account WHERE id = %s", (account,))
            row = db.fetchone()
            if row is None:
                raise LookupError(f"there's no account {account}")
            if not raised:
                return "rejected", None
            old_balance = row[0]
            balance = old_balance
            result = "insufficient"
            if balance >= amount:
                balance -= amount
                result = "paid"

            # 3. Lock the row. Check the key, the fence and the balance.
            db.execute("BEGIN")
            db.execute(
                "SELECT fence, balance FROM account WHERE id = %s FOR UPDATE",
                (account,),
            )
            fence, current_balance = db.fetchone()
            db.execute(
                "SELECT result, account = %s AND amount = %s"
                " FROM request WHERE request_key = %s",
                (account, amount, key),
            )
            if known := db.fetchone():
                recorded, is_same_request = known
                if not is_same_request:
                    raise ValueError(f"{key} is another request's key")
                return "done", recorded
            if fence != token:
                return "rejected", None
            if current_balance != old_balance:  # step 2 read stale data
                return "rejected", None
            db.execute(
                "UPDATE account SET balance = %s WHERE id = %s",
                (balance, account),
            )
            db.execute(
                "INSERT INTO request (request_key, account, amount, result)"
                " VALUES (%s, %s, %s, %s)",
                (key, account, amount, result),
            )
            db.execute("COMMIT")
            return "done", result
    except TRANSIENT as error:
        log.warning("token %s: %s", token, error)
        return "unknown", None
