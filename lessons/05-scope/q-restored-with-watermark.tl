lock L  lease 10s  tokens from 41
store S  accepts token >= seen

0s   A acquire
1s   A pause 19s
2s   A write "A"
5s   S snapshot
11s  B acquire
13s  B raise
16s  S restore raising
23s  B write "B"
