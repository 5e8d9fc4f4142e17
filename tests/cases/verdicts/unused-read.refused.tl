# A lost update, with `from read` forgotten.
lock L  lease 10s
store S  accepts token >= seen
worker A, B:
  acquire
  read
  write "merged"
  release
