# flags: --faults 1
# B's first renewal would come after 11s, so its watchdog can't save the lease, and B stops.
lock L lease 10s
lock M lease 10s
store S = "0" accepts token > seen
worker A:
  try acquire M
  if denied: stop
  acquire M
  release L
  renew M
  if granted: stop
  write +1 under M
worker B:
  acquire L
  renew L
  wait 8s
  work 16s renewing every 3s under L
  renew L
  if denied: stop
  write +1 under L
  release L
