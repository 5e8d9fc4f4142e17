lock L  lease 10s  tokens from 42
store S  accepts token > seen

0s  A acquire
2s  A write "pay 10" operation 1 key "p1"
5s  A retry
8s  A write "pay 20" operation 2 key "p2"
