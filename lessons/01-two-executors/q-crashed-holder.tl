lock L  lease 10s

0s   A acquire
2s   A crash 14s
6s   B acquire
12s  B acquire
