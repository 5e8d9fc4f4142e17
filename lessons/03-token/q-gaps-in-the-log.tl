lock L  lease 10s  tokens log from 41
store S  accepts token > seen

0s   A acquire
1s   A pause 16s
2s   A write "A"
6s   L skip 500
11s  B acquire
13s  B write "B"
