lock L  lease 10s  tokens sequence from 1 ahead 32
store S  accepts token > seen

0s   A acquire
3s   A write "stock 9"
6s   L restart
10s  B acquire
13s  B write "stock 8"
