lock  L  lease 10s  tokens from 1
store S  accepts token > seen

0s   A acquire
1s   A write "price 90"
4s   A release
6s   B acquire
7s   B write "price 95"
10s  B release
16s  C acquire
18s  C write "price 99"
