lock L  lease 10s

0s   A acquire
0s   A work 6s
2s   A pause 9s
11s  B acquire
11s  B work 6s
