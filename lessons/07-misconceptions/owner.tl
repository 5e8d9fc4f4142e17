lock  L  lease 10s  tokens from 41  queue early-tokens unchecked
store S  accepts any

0s   A acquire
0s   B acquire
2s   B pause 13s
7s   A renew
12s  A release
15s  C acquire
15s  C check then write "for Cat" row seat-7
19s  B write "for Bob" row seat-7
