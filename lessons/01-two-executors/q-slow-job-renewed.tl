lock L  lease 10s

0s   A acquire
0s   A work 18s renewing every 4s
14s  B acquire
20s  B acquire
28s  B acquire
