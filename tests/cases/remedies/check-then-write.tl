# The fix says: no `gap`
lock L
store S = "x"  accepts version = read  gap 3s

0s A acquire
1s A read
9s A write "a" from read
10s B acquire
10s B read
11s B write "b" from read
