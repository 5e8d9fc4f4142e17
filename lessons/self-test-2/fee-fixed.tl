lock L  lease 20s  tokens from 41
store S  accepts token > seen

0s   A acquire
5s   A pause 35s
6s   A write "fee 8"
27s  B acquire
31s  B write "fee 6"
