lock L  lease 10s  tokens from 41
store S  accepts token >= seen  watermark from 40

0s   S snapshot
0s   A acquire
3s   A pause 16s
4s   A write "price 90"
10s  B acquire
10s  B raise
13s  S restore
16s  B raise
