lock Order1  lease 10s  tokens from 100
lock Order2  lease 10s  tokens from 5
store S  accepts token > seen

0s  A acquire Order1
1s  A write "paid" row order-1 under Order1
4s  B acquire Order2
6s  B write "shipped" row order-2 under Order2
