lock L  lease 10s
store S  accepts any

worker A:
  acquire
  stop

worker B:
  acquire
  write "fee 6"
  release

finally S = "fee 6"
