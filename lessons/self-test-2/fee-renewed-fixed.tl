lock L  lease 20s  tokens from 41
store S  accepts token + operation > seen

0s   A acquire
4s   A renew then write "fee 8" operation 1 after 3s
6s   A pause 34s
27s  B acquire
29s  B write "fee 6" operation 1
36s  B write "fee 5" operation 2
