lock L  lease 10s  tokens uuid
store S  accepts token > seen
client A  clock +15s

0s   A acquire
1s   A pause 19s
2s   A write "A"
11s  B acquire
13s  B write "B"
