lock L  lease 10s  tokens from 255  bits 8 epoch
store S  accepts token > seen

0s   A acquire
1s   A pause 16s
2s   A write "A"
11s  B acquire
13s  B write "B"
