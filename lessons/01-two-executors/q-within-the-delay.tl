lock L  lease 10s  lock-delay 10s
store S  accepts any

0s   A acquire
1s   A pause 14s
2s   A write "A"
21s  B acquire
23s  B write "B"
