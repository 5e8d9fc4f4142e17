lock L  lease 10s  tokens from 41
store S  accepts token > seen

0s  A acquire
2s  L revoke
4s  B acquire
6s  B write "B"
8s  A write "A"
