lock L  lease 10s  tokens from 7
store S  accepts token >= seen

0s   A acquire
6s   A write "stock 9" delay 14s
11s  A acquire
14s  A write "stock 8"
