lock  L  lease 10s  tokens from 41  queue early-tokens unchecked
store S  accepts any

0s   A acquire
1s   B acquire
2s   B pause 13s
9s   A renew
14s  A release
15s  C acquire
16s  C check then write "c"
17s  B write "b"
