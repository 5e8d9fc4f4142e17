lock L  lease 10s  tokens from 41
store S  accepts token >= seen

0s   A acquire
4s   A write "draft" delay 13s
11s  A acquire
13s  A write "final"
