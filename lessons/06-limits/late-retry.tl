lock  L  lease 10s
store S  accepts any

0s   A acquire
1s   A write "price 90" reply lost
4s   A pause 16s
5s   A retry
11s  B acquire
13s  B write "price 95"
