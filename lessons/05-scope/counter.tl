lock L  lease 10s  tokens from 41
store S  accepts token > seen

0s   L snapshot
1s   A acquire
2s   A write "price 90"
11s  B acquire
12s  B write "price 95"
21s  L restore
23s  C acquire
24s  C write "price 99"
