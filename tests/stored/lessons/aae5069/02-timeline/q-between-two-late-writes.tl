lock L  lease 10s  tokens from 41
store S  accepts token >= seen

0s   A acquire
11s  B acquire
13s  A write "first"
16s  B raise
19s  A write "second"
