lock L  lease 10s
store Paid = 0

worker A:
  acquire
  write +1
  if unanswered: retry

always Paid <= 1
