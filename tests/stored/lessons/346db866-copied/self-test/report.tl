lock L  lease 10s

0s  A acquire
0s  A work 4s task report then release
5s  B acquire
5s  B work 4s task report then release
