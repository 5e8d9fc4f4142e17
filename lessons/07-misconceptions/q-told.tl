lock  L      lease 15s  tokens from 7  queue early-tokens unchecked
store index  accepts any

0s   A acquire
2s   B acquire
3s   B pause 24s
12s  A renew
26s  A release
27s  C acquire
28s  C check then write "by C"
29s  B write "by B"
