lock L  lease 10s  tokens from 41
store App  accepts token > seen  forwards to Db
store Db  accepts any

0s   A acquire
6s   Db slow 8s
7s   A write "A" to App
9s   Db slow 0s
11s  B acquire
12s  B write "B" to App
