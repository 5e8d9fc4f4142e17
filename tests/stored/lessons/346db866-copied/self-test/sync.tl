lock L  lease 30s

0s   A acquire
0s   A work 60s renewing every 10s
25s  A pause 45s
55s  B acquire
55s  B work 60s renewing every 10s
