lock L  lease 10s  lock-delay 15s
store S  accepts any

0s   A acquire
1s   A pause 32s
2s   A write "price 90"
25s  B acquire
27s  B write "price 95"
