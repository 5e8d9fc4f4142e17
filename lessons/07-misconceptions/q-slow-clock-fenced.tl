lock L  lease 10s  tokens from 41
store S  accepts token > seen
client A  rate 50%

0s   A acquire
11s  B acquire
13s  B write "price 95"
16s  A write "price 90"
