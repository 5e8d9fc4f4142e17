lock  L  lease 10s
store S = "0"  accepts key once

0s   A acquire
2s   A write +10 key "order-7"
4s   A release
6s   B acquire
8s   B write +10 key "order-7"
10s  B release
