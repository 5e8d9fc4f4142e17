lock L  lease 10s
store S  accepts any

0s   A acquire
3s   A renew then write "price 90" after 3s
5s   A pause 18s
14s  B acquire
15s  B write "price 95"
