lock L  lease 10s

0s   A acquire
0s   A work 24s renewing every 3s
4s   A partition from L
16s  B acquire
16s  B work 9s
