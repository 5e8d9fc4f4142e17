lock L  lease 10s  tokens from 41
store S  accepts token > seen

0s   L snapshot
0s   A acquire
10s  B acquire
11s  B pause 16s
12s  B write "price 95"
20s  L restore bump 1000
21s  C acquire
22s  C write "price 99"
