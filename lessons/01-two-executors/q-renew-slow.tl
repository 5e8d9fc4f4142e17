lock L  lease 10s
store S  accepts any

0s   A acquire
5s   A renew
9s   A renew
12s  B acquire
13s  A write "A"
15s  A release
16s  B acquire
17s  B check then write "B"
