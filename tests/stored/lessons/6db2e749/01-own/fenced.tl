lock L  lease 10s
store S  accepts token >= seen
0s   A acquire
1s   A renew
2s   A renew
3s   A pause 20s
4s   B acquire
13s  B acquire
14s  B raise
15s  B read
16s  B write "new"
17s  B release
24s  A write "old"
