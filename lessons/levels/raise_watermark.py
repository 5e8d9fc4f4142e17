import psycopg


def raise_watermark(db: psycopg.Connection, wallet_id: int, token: int) -> None:
    """The column fence is the wallet's watermark. A lower token leaves it as it is."""
    db.execute("UPDATE wallet SET fence = %s WHERE id = %s AND fence < %s", [token, wallet_id, token])
