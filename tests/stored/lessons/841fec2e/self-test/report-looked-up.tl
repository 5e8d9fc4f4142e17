lock L  lease 10s
store S = "no"

0s   A acquire
1s   A read
2s   A work 4s task report
7s   A crash
11s  B acquire
12s  B read
13s  B work 4s task report
18s  B write "yes"
