lock L  lease 10s
store S  accepts any

0s   A acquire
3s   L failover
6s   A write "A"
11s  B acquire
12s  B write "B"
