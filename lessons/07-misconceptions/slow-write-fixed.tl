lock L  lease 10s  tokens from 41
store S  accepts token > seen

0s   A acquire
2s   A renew
5s   A write "paid" delay 13s
13s  B acquire
15s  B write "refunded"
