lock L  lease 10s  tokens from 41
store S  accepts token > seen

0s   A acquire
0s   A work 24s renewing every 3s
4s   A partition from L
16s  B acquire
16s  B work 9s
19s  B write "price 95"
24s  A write "price 90"
