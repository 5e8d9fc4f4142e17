lock L  lease 10s  tokens from 41
lock L2  half of L
store S  accepts token >= seen

1s  L split
3s  A acquire L
5s  B acquire L2
7s  B check then write "b" under L2
9s  A write "a" under L
