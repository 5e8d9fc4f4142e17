lock L  lease 15s  tokens log from 100
store S  accepts any

0s   A acquire
4s   A renew
5s   A pause 20s
6s   A write "A"
20s  B acquire
21s  B write "B"
