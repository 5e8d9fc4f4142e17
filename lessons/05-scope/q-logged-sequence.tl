lock L  lease 10s  tokens sequence from 41 ahead 32
store S  accepts token > seen

0s   A acquire
2s   A write "A"
6s   L restart
11s  B acquire
13s  B write "B"
