lock L  lease 10s

worker A, B:
  acquire
  check
  if granted: release unchecked
