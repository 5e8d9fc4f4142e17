lock L  lease 10s
store S  accepts any

0s   A acquire
5s   A renew
6s   A pause 14s
7s   A write "A"
9s   A renew
16s  B acquire
17s  B check then write "B"
