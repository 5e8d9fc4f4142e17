# One try at a debit that counts once for each key. Call it through retry.py:
#   retry(lock, lambda token: debit(token, 7, "order-1", 10))
# Returns ("done", "paid" or "insufficient"), ("rejected", None) if this try
# took no money, or ("unknown", None) if it may have.
import logging
import sqlite3
from contextlib import closing

log = logging.getLogger(__name__)


def connect() -> sqlite3.Connection:
    # Outside of BEGIN and COMMIT, each statement commits by itself.
    return sqlite3.connect("bank.db", timeout=10, isolation_level=None)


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
                "UPDATE account SET fence = ? WHERE id = ? AND fence < ?",
                (token, account, token),
            )
            raised = db.rowcount == 1

            # 2. Read, and do your work. Write nothing yet.
            db.execute("SELECT balance FROM account WHERE id = ?", (account,))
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

            # 3. Lock the file. Check the key, the fence and the balance.
            db.execute("BEGIN IMMEDIATE")
            db.execute(
                "SELECT fence, balance FROM account WHERE id = ?", (account,)
            )
            fence, current_balance = db.fetchone()
            db.execute(
                "SELECT result, account = ? AND amount = ?"
                " FROM request WHERE request_key = ?",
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
                "UPDATE account SET balance = ? WHERE id = ?",
                (balance, account),
            )
            db.execute(
                "INSERT INTO request (request_key, account, amount, result)"
                " VALUES (?, ?, ?, ?)",
                (key, account, amount, result),
            )
            db.execute("COMMIT")
            return "done", result
    except sqlite3.OperationalError as error:
        if "database is locked" not in str(error):
            raise
        log.warning("token %s: %s", token, error)
        return "unknown", None
