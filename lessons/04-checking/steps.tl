lock L  lease 10s  tokens from 41
store S  accepts token > seen  gap 7s

0s   A acquire
4s   A pause 10s
5s   A write "price 90"
10s  B acquire
10s  B write "price 95"
