lock L  lease 10s  tokens from 41
store S  accepts token > seen

0s   A acquire
1s   A work 15s
11s  B acquire
12s  B work 6s
13s  B write "price 95"
16s  A write "price 90"
