lock L  lease 30s
store films  accepts any

0s   A acquire
31s  B acquire
40s  B write "B"
45s  A write "A"
