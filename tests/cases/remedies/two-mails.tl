# The fix says: equal writes are the same operation
lock L
store Sent = 0
always Sent <= 1

0s A acquire
1s A write +1
2s A crash
11s B acquire
12s B write +1
