lock  L  lease 10s  tokens from 41
store S = "100"  accepts token > seen

0s   A acquire
2s   A write -30 reply lost
12s  A retry
