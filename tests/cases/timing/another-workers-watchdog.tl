lock L  lease 10s  tokens sequence from 41 unlogged  reentry new-token
lock M
store S = "1" accepts token >= seen + key  watermark null
store T
worker A:
  acquire L
  work 14s under L
  raise S under L
  release L unchecked
worker B:
  work 4s under L renewing every 3s while held then release
