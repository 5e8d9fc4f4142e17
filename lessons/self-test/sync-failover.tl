lock L  lease 30s

0s   A acquire
0s   A work 60s
2s   L failover losing 3s
15s  B acquire
15s  B work 25s
