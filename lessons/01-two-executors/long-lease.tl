lock L  lease 60s

0s   A acquire
0s   A work 130s renewing every 20s
25s  A partition from L
90s  B acquire
90s  B work 50s
