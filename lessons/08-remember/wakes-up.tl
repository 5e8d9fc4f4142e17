lock L  lease 10s
store S  accepts any

0s   A acquire
1s   A pause 15s
11s  B acquire
12s  B write "B"
16s  A write "A"
