lock L  lease 40s

0s   A acquire
0s   A work 80s
5s   A partition from L
42s  B acquire
42s  B work 30s
