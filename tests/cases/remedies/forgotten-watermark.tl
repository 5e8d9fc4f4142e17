# The fix says: no `watermark volatile`
lock L
store S  accepts token >= seen  watermark volatile

0s A acquire
11s B acquire
12s B write "b"
13s S restart
14s A write "a"
