lock L  lease 10s  tokens from 41
store S  accepts token >= seen

0s   A acquire
1s   A raise
2s   A pause 13s
3s   A write "price 90"
11s  B acquire
12s  B raise
20s  B write "price 95"
