lock L  lease 10s
store Count = 0

worker A, B:
  acquire
  read
  write +1 from read
  release

finally Count = 2
