lock Job  lease 10s  tokens log from 41
store Log  accepts token > seen

0s   A acquire
1s   A write "A"
11s  Job restart
12s  B acquire
13s  B write "B"
