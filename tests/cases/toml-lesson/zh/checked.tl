# 还是这些事，但存储会拒绝比见过的更小的令牌。
lock L  lease 10s
store S  accepts token > seen

0s   A acquire
1s   A pause 15s
2s   A write "A"
11s  B acquire
12s  B write "B"
