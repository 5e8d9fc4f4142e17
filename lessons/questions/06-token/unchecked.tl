lock L  lease 10s  tokens from 41
store Orders  accepts any

0s   A acquire
1s   A pause 18s
3s   A write "price 90"
11s  B acquire
12s  B write "price 95"
expect acknowledged-write-lost violated
