lock L  lease 10s  tokens from 41
store Stock = "1"  accepts token >= seen

worker A, B:
  acquire
  read
  if value > 0: write -1
  release

always Stock >= 0
