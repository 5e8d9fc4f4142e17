# The fix says: no `from cache`
lock L
store S  accepts token >= seen

worker A, B:
  acquire
  write +1
  read
  read from cache
  release
