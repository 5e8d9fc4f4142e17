lock L  lease 30s  tokens from 41
store S  accepts token > seen  watermark from 40

0s   A acquire
5s   A pause 48s
6s   A write "price 90"
32s  B acquire
41s  B write "price 95"
