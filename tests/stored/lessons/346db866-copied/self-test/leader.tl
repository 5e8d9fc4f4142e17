lock L  lease 15s
store S  accepts any

0s   A acquire
4s   A pause 26s
5s   A write "price 90"
17s  B acquire
20s  B write "price 95"
