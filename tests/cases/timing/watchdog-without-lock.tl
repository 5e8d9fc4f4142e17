lock L  lease 10s  tokens client-time  minted later
lock M
store S = "1" accepts token + operation > seen  rows X Y
store T
worker A:
  work 14s under L renewing every 3s
worker B:
  acquire L
  acquire M
  acquire M
  write -1 min 0 to S under L key "k" task t
  if accepted: write +1 to T under L task t
