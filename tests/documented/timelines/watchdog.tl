lock L  lease 30s

0s   A acquire
0s   A work 90s task billing renewing every 10s
40s  B acquire  -> denied
45s  A pause 40s
75s  B acquire  -> granted
75s  B work 90s task billing renewing every 10s
