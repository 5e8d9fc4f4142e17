lock L  lease 10s  tokens from 41
store S  accepts token > seen

0s   A acquire
2s   A pause 15s
3s   A write "price 90"
3s   A release
11s  B acquire
14s  B write "price 95"
