lock L  lease 10s  tokens from 41
store S  accepts token > seen

0s   A acquire
3s   A renew
6s   A check then write "price 90" after 3s
8s   A pause 16s
14s  B acquire
17s  B write "price 95"
