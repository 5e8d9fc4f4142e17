lock  L  lease 10s  tokens from 41
store S = "100"  accepts token > seen

worker A:
  acquire
  write -30
  if unanswered: retry
  if rejected:
    release
    acquire
    write -30

always S >= 70
