lock L  lease 10s  tokens uuid
store S  accepts any

0s   A acquire
1s   A pause 15s
2s   A write "A"
3s   A release
11s  B acquire
13s  B write "B"
