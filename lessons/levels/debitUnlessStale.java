/** Raise the watermark first. Returns false if a later holder has raised it since. */
private boolean debitUnlessStale(long walletId, int amount, long token) {
  String sql = "UPDATE wallet SET balance = balance - ? WHERE id = ? AND fence = ?";
  int rows = jdbc.update(sql, amount, walletId, token);
  return rows == 1;
}
