lock L  lease 30s
store S  accepts absent

0s    A acquire
0s    A work 60s renewing every 10s
25s   A pause 45s
55s   B acquire
55s   B work 28s
62s   B write "order 7" task import
95s   A write "order 7" task import
