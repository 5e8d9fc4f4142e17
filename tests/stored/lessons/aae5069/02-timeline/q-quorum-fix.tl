lock L  lease 10s  tokens log from 7
store S  accepts any

0s   A acquire
2s   A partition from L
10s  B acquire
12s  B write "B"
13s  A write "A"
