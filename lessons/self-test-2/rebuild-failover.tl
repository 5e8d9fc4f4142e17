lock L  lease 5m

0s   A acquire
0s   A work 60s
2s   L failover losing 3s
20s  B acquire
20s  B work 60s
