lock Cart  lease 10s  tokens from 41
store Stock  accepts token > seen

0s   A acquire
1s   A write "A"
5s   A release
6s   Cart revoke
7s   B acquire
8s   B write "B"
