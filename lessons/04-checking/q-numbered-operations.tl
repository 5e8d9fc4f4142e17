lock L  lease 10s  tokens from 41
store S = "0"  accepts token + operation > seen

0s  A acquire
2s  A write +10 operation 1 reply lost
5s  A retry
8s  A write +20 operation 2
