# The fix says: no `from read`
lock L
store Count = 0
finally Count = 2

0s A acquire
1s A read
2s A pause 15s
11s B acquire
12s B read
13s B write +1 from read
17s A write +1 from read
