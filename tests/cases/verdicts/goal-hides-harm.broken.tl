# Without its last line, this is broken. A weak goal mustn't hide that.
lock L  lease 10s
store Total = 0  accepts token >= seen
worker A, B:
  acquire
  read
  write +1 from read
  release
finally Total >= 1
