lock L  lease 10s

0s   A acquire
1s   A work 15s
11s  B acquire
12s  B work 6s
