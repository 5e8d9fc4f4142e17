lock L  lease 10s  tokens from 41
store S  accepts any

0s    A acquire
8s    A check then write "A" after 1s
8.5s  A pause 30s
20s   B acquire
21s   B write "B"
