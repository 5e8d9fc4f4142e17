lock  L  lease 10s  tokens from 41
store S  accepts token > seen
store mail = "0"  accepts any

0s   A acquire
2s   A write +1 to mail
4s   A pause 14s
5s   A write "shipped" to S
11s  B acquire
12s  B write +1 to mail
14s  B write "shipped" to S
