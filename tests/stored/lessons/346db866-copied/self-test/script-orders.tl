lock L  lease 30s

worker A, B:
  acquire
  wait 5s
  release
