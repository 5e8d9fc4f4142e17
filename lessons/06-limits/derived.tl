lock L  lease 10s  tokens from 41
store S = "stock 5"  accepts token >= seen

0s   A acquire
3s   A pause 12s
4s   A write "stock 9"
10s  B acquire
12s  B read
19s  B write "stock 4" from read
