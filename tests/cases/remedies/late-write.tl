# The fix says: `accepts token >= seen`
lock L  lease 10s
store S
0s   A acquire
1s   A pause 15s
11s  B acquire
13s  B write "new"
16s  A write "old"
