lock L  lease 15s
store S  accepts any

0s   A acquire
3s   A renew then write "price 90" after 3s
5s   A pause 25s
19s  B acquire
21s  B write "price 95"
