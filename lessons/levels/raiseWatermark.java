/** The column fence is the wallet's watermark. A lower token leaves it as it is. */
private void raiseWatermark(long walletId, long token) {
  jdbc.update("UPDATE wallet SET fence = ? WHERE id = ? AND fence < ?", token, walletId, token);
}
