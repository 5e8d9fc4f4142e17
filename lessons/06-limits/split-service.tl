lock L  lease 10s  tokens from 41
lock L2  half of L
store S  accepts token >= seen

1s   L split
3s   A acquire L
5s   B acquire L2
7s   B check then write "price 95" under L2
11s  A write "price 90" under L
