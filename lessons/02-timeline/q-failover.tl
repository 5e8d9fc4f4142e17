lock L  lease 10s
store S  accepts any

0s   A acquire
2s   A pause 13s
3s   A write "A"
5s   L failover
11s  B acquire
12s  B write "B"
