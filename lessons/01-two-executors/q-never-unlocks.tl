lock L  lease 10s
store Turns = 0

worker A:
  acquire
  write +1
  work 7s renewing every 3s
  stop

worker B:
  acquire
  write +1
  release

finally Turns = 2
