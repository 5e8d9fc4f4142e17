lock L  lease 10s  tokens from 41
store S  accepts token > seen

0s   L snapshot
1s   A acquire
3s   A release
5s   B acquire
6s   B pause 18s
7s   B write "price 95"
16s  L restore
18s  C acquire
19s  C write "price 99"
