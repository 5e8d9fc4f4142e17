lock L  lease 10s  tokens from 41
store Db     accepts token > seen
store Index  accepts any

0s   A acquire
3s   A pause 14s
4s   A write "price 90" to Db task reprice
10s  B acquire
10s  B write "price 95" to Db
14s  B write "price 95" to Index
20s  A write "price 90" to Index task reprice
