lock L  lease 10s  tokens from 41
store S  accepts token > seen

0s   A acquire
1s   A pause 11s
2s   A write "price 90"
15s  B acquire
19s  B write "price 95"
