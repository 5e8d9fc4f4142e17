lock L  lease 10s  tokens uuid
store S  accepts token = holder  keeps L

0s   A acquire
1s   A pause 12s
2s   A write "A"
11s  B acquire
16s  B write "B"
