lock L  lease 10s  tokens from 41
store Orders  accepts token > seen
store Index  accepts token > seen

0s   A acquire
1s   A pause 17s
2s   A write "A" to Orders
11s  B acquire
13s  B write "B" to Orders
15s  B write "B" to Index
21s  A write "A" to Index
