lock L  lease 30s
store S  accepts any

0s   A acquire
5s   A pause 45s
6s   A write "price 90"
32s  B acquire
38s  B write "price 95"
