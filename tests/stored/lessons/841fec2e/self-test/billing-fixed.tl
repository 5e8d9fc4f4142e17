lock L  lease 30s
store S  accepts absent

0s   A acquire
0s   A work 50s
35s  B acquire
35s  B work 5s
40s  B write "bill" task january
50s  A write "bill" task january
