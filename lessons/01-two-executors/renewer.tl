lock L  lease 10s
store S  accepts any

0s   A acquire
3s   A renew
6s   A renew
7s   A pause 19s
8s   A write "for Ann" row seat-7
9s   A renew
17s  B acquire
18s  B check then write "for Bob" row seat-7
