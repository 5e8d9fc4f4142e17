lock  L  lease 10s  tokens from 41
store S  accepts token > seen

0s   A acquire
4s   A pause 18s
5s   A write "price 90" to S
10s  B acquire
15s  B write "price 95" to S
