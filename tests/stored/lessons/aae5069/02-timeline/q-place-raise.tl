lock L  lease 8s  tokens from 6
store S  accepts token >= seen

0s   A acquire
1s   A pause 12s
2s   A write "A"
9s   B acquire
15s  B raise
16s  B write "B"
