lock L  lease 12s
store disk  accepts any

0s   A acquire
3s   A partition from L
4s   A renew
8s   A renew
13s  B acquire
14s  B write "B"
16s  A write "A"
