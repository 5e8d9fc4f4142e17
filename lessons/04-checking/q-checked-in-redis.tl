lock  L  lease 10s  tokens from 41
store Redis  accepts token > seen
store S  accepts any

worker A:
  acquire
  raise Redis
  if accepted: write "price 90" to S

worker B:
  acquire
  raise Redis
  if accepted: write "price 95" to S
