lock L  lease 10s  tokens from 41  minted later
store S  accepts token > seen

0s   A acquire
3s   A renew
5s   A pause 18s
6s   A mint
6s   A write "price 90"
14s  B acquire
14s  B mint
17s  B write "price 95"
