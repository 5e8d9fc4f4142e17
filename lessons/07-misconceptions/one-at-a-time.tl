lock L  lease 10s  tokens from 41
store Proxy  accepts token >= seen  forwards to Disk after 4s in order
store Disk  accepts any

0s   A acquire
9s   A write "A" to Proxy
11s  B acquire
12s  B write "B" to Proxy
