# If the holder crashes, the other worker waits for ever.
lock L  lease forever

worker A, B:
  acquire
  wait 10s
  release
