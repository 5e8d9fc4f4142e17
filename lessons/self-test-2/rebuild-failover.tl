lock L  lease 5m

0s   A acquire
0s   A work 60s
9s   L failover losing 10s
20s  B acquire
20s  B work 60s
