lock L  lease 10s  tokens from 41
store S  accepts token > seen

0s   A acquire
3s   A check then write "price 90" after 3s
5s   A pause 10s
11s  B acquire
19s  B write "price 95"
