lock L  lease 10s  tokens from 41
store S  accepts token > seen

0s   A acquire
4s   A pause 18s
5s   A write "price 90"
7s   L skip 15
10s  B acquire
13s  B write "price 95"
