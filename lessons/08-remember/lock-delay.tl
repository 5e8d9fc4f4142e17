lock  L  lease 10s  lock-delay 5s
store S  accepts any

0s   A acquire
2s   A pause 24s
3s   A write "price 90"
16s  B acquire
19s  B write "price 95"
