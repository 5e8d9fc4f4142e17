lock L  lease 10s  tokens from 41
store S  accepts token > seen

0s   A acquire           -> token=41
5s   A pause 30s
6s   A write "price 90"  -> rejected stale
10s  B acquire           -> token=42
10s  B write "price 95"  -> accepted
