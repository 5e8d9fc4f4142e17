lock L  lease 12s  tokens from 41
store S  accepts token > seen  rows Ann

0s   A acquire
1s   A write "pay 10" row Ann reply lost
5s   A retry
9s   A write "pay 10" row Bob
12s  B acquire
12s  B write "pay 20" row Ann
16s  A write "pay 30" row Ann
