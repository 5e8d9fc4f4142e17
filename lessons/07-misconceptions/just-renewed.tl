lock L  lease 10s  tokens from 41
store S  accepts any

0s   A acquire
3s   A renew then write "A" after 2s
4s   A pause 14s
14s  B acquire
15s  B write "B"
