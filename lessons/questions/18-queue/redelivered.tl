lock L  lease 30s
store Account = "0"  accepts any

0s   A acquire
5s   A pause 35s
20s  A renew
30s  B acquire
31s  B check then write +10 key "refund-12"
35s  A write +10 key "refund-12"
expect effect-doubled violated
expect Account = "20"
