lock  L    lease 10s  tokens from 42
store Pay  accepts token >= seen

0s  A acquire
2s  A write "pay 10" key "order-7" reply lost
5s  A retry
