lock L  lease 10s  tokens from 41
store S  accepts token > seen

0s   A acquire
1s   A pause 12s
2s   A write "late"
11s  B acquire
15s  B write "fresh"
