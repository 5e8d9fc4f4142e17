lock L  lease 10s
store S  accepts any

0s   A acquire
0s   A work 30s renewing every 3s
7s   A crash
18s  B acquire
21s  B check then write "price 95"
