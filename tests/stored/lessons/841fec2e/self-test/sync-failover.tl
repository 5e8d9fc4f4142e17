lock L  lease 30s

0s   A acquire
0s   A work 60s
7s   L failover losing 8s
15s  B acquire
15s  B work 25s
