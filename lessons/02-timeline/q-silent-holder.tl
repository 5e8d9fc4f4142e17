lock L  lease 10s
store Turns = 0

worker A:
  acquire
  write +1
  stop

worker B:
  acquire
  write +1
  release

finally Turns = 2
