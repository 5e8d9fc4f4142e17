lock L  lease 10s

worker A, B:
  try acquire
  if granted: wait 5s
  release
