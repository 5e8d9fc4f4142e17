lock L  lease 10s  tokens from 41
store Proxy  accepts token >= seen  forwards to Pay after 3s in order
store Pay  accepts any

0s   A acquire
1s   A pause 20s
2s   A write "pay 10" to Proxy
11s  B acquire
13s  B write "cancel" to Proxy
