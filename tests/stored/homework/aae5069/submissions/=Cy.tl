# Both workers can read 1 before the store has seen the newer token.
lock L  lease 10s
store Stock = "99"  accepts token >= seen

worker A, B:
  acquire
  read
  if value > 0:
    write -1
  release

always Stock >= 0
