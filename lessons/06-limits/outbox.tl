lock  L       lease 10s  tokens from 41
store ledger  accepts token > seen  forwards to mail after 2s in order
store mail    accepts any

0s   A acquire
3s   A pause 15s
4s   A write "shipped" to ledger task order-7
10s  B acquire
12s  B write "cancelled" to ledger
