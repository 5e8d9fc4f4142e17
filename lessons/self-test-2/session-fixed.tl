lock L  lease 40s  tokens from 41
store S  accepts token > seen

0s   A acquire
8s   A pause 65s
9s   A write "fee 8"
50s  B acquire
57s  B write "fee 6"
