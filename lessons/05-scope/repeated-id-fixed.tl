lock  L  lease 10s  tokens from 41
store S  accepts token > seen

1s   A acquire
4s   A release
6s   B acquire
8s   B pause 16s
9s   B write "price 95"
12s  L failover losing 12s
14s  L skip 1000
15s  C acquire
18s  C write "price 99"
