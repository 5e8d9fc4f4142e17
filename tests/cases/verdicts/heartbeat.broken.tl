# A fenced write after an unfenced read, in a job with a watchdog. The offered fix is to raise before reading.
lock L  lease 10s
store Total = 0  accepts token >= seen
allow job-ran-twice
worker A, B:
  acquire
  read
  work 8s renewing every 3s while held
  write +1 from read
  release
