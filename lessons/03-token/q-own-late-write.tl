lock L  lease 10s  tokens from 41
store S  accepts token >= seen

0s   A acquire
5s   A write "price 90" delay 18s
11s  A acquire
14s  A write "price 92"
finally S = "price 92"
