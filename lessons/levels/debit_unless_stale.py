import psycopg


def debit_unless_stale(db: psycopg.Connection, wallet_id: int, amount: int, token: int) -> bool:
    """Raise the watermark first. Returns False if a later holder has raised it since."""
    sql = "UPDATE wallet SET balance = balance - %s WHERE id = %s AND fence = %s"
    return bool(db.execute(sql, [amount, wallet_id, token]).rowcount == 1)
