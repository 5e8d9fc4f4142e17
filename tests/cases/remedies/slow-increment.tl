# The fix says: (no `from read`). Jobs can still overlap
lock L
store Count = 0
finally Count = 2

worker A, B:
  acquire
  read
  work 40s
  write +1 from read
  release
