lock L  lease 10m

0s   A acquire
0s   A work 15m
11m  B acquire
11m  B work 2m
