lock L  lease 10s  tokens from 41  minted later

worker A, B:
  acquire
  renew
  if granted: mint
