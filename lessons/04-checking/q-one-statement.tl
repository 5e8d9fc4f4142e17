lock L  lease 10s  tokens from 41
store S  accepts token > seen

0s   A acquire
7s   A pause 6s
8s   A write "A"
10s  B acquire
12s  B write "B"
