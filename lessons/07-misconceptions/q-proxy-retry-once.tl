lock L  lease 10s  tokens from 41
store Proxy  accepts token >= seen  forwards to Pay after 1s in order
store Pay = "0"  accepts key once

0s  A acquire
2s  A write +30 to Proxy key "order-7" reply lost
6s  A retry
