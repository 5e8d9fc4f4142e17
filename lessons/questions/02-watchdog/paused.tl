lock L  lease 30s
store Orders  accepts any

0s   A acquire
0s   A work 20s renewing every 10s -> storage accepts
15s  A pause 60s
51s  B acquire
55s  B check then write "B"
expect acknowledged-write-lost violated
