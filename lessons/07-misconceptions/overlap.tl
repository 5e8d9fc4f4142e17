lock L  lease 10s

0s   A acquire
0s   A work 16s task billing
11s  B acquire
11s  B work 8s task billing
