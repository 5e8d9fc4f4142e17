lock  L  lease 10s  tokens from 42
store S = "100"  accepts token >= seen

0s  A acquire
1s  A write -30 reply lost
3s  A retry
