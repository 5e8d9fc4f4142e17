lock L  lease 10s
store S  accepts any

0s   A acquire
1s   A pause 5s
2s   A write "A"
11s  B acquire
12s  B write "B"
