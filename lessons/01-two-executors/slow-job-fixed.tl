lock L  lease 10s  tokens from 41
store S  accepts token > seen

0s   A acquire
1s   A work 16s
11s  B acquire
13s  B write "price 95"
17s  A write "price 90"
