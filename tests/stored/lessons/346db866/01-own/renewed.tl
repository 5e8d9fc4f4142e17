lock L  lease 10s
store S  accepts any

0s   A acquire
2s   A renew
3s   A pause 15s
4s   A write "price 90"
13s  B acquire
14s  B write "price 95"
