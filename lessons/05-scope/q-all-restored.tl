lock  L  lease 10s  tokens from 41
store S = "price 100"  accepts token > seen  watermark from 40

0s   S snapshot
0s   A acquire
3s   A pause 16s
4s   A write "price 90"
10s  B acquire
10s  B raise
14s  S restore
