lock L  lease 10s  tokens from 41
store S  accepts token > seen

0s   A acquire
2s   A write "stock 9"
6s   A release
9s   B acquire
11s  B write "stock 8"
