# One try at a debit that counts once for each key. Call it through retry.py:
#   retry(lock, lambda token: debit(token, 7, "order-1", 10))
# Returns ("done", "paid" or "insufficient"), ("rejected", None) if this try
# took no money, or ("unknown", None) if it may have.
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
        # Frees the row if we're paused while we lock it. The work in step 2
        # has to take less than these 30 seconds, and less than the lease.
        init_command="SET wait_timeout=30",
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
    except pymysql.OperationalError as error:
        if error.args[0] not in TRANSIENT:
            raise
        log.warning("token %s: %s", token, error)
        return "unknown", None
