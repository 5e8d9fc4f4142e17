# A worker that is paused while it waits doesn't see its lease end, and starts its job.
lock L  lease 10s
worker A:
  acquire
  wait 16s
  work 12s while held
worker B:
  try acquire
  if denied: stop
  work 12s renewing every 7s
