lock L  lease 10s  tokens from 41
store S  accepts token > seen

0s  A acquire
2s  A write "A"
4s  L revoke
6s  B acquire
8s  B write "B"
