lock L  lease 10s
store S  accepts any

0s   A acquire
5s   A renew then write "A" after 1s
16s  B acquire
17s  B write "B"
