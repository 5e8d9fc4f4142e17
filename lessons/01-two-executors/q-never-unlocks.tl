lock L  lease 10s
store S  accepts any

worker A:
  acquire
  work 7s renewing every 3s
  stop

worker B:
  acquire
  write "price 95"
  release

finally S = "price 95"
