lock L  on 5 nodes  lease 20s
store S = "100"  accepts key once

0s   A acquire
0s   A work 12s
7s   A pause 30s
30s  B acquire
30s  B work 12s
33s  B write +30 key "day"
41s  A write +30 key "day"
