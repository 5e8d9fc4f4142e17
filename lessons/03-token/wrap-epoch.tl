lock L  lease 10s  tokens from 254  bits 8 epoch
store S  accepts token > seen

0s   A acquire
2s   A write "stock 9"
10s  B acquire
12s  B write "stock 8"
20s  C acquire
22s  C write "stock 7"
