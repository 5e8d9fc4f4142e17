lock L  lease 5m
store S = "old"  accepts version = read

0s   A acquire
0s   A read
0s   A work 9m
6m   B acquire
6m   B read
6m   B work 1m
7m   B write "index B" from read
9m   A write "index A" from read
