lock  L  lease 10s  tokens from 41
store Redis  accepts token > seen
store S  accepts any

0s   A acquire
2s   A write "41" to Redis
4s   A pause 18s
5s   A write "price 90" to S
10s  B acquire
12s  B write "42" to Redis
15s  B write "price 95" to S
