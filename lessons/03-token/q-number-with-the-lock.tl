lock L  lease 10s  tokens from 41
store S  accepts token > seen
client B  clock -20s

0s   A acquire
1s   A pause 16s
2s   A write "A"
11s  B acquire
13s  B write "B"
