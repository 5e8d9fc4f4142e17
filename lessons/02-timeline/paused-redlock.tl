lock L  on 5 nodes  lease 10s
store S  accepts any

0s   A acquire
2s   A pause 18s
3s   A write "price 90"
11s  B acquire
14s  B write "price 95"
