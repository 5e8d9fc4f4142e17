# The fix says: `accepts absent`
lock L
store Sent = 0
finally Sent = 1

worker A, B:
  acquire
  work 5s task mail
  write +1
  release
