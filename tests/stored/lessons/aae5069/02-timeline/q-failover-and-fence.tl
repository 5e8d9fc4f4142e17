lock L  lease 10s  tokens from 41
store S  accepts token > seen

0s   A acquire
2s   A write "A" delay 15s
5s   L failover
11s  B acquire
13s  B write "B"
