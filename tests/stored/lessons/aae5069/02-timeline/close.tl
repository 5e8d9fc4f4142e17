lock L  lease 10s  tokens from 41
store S  accepts token > seen

0s   A acquire
1s   A pause 9.5s
2s   A write "A"
11s  B acquire
12s  B write "B"
