lock L  lease 600s

0s    A acquire
0s    A work 900s
660s  B acquire
660s  B work 180s
