lock Draw  lease 5s
store Prizes = 0

worker A, B:
  try acquire
  read
  if value = 0:
    write +1
  release

always Prizes <= 1
