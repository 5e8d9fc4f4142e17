lock L  lease 9s  tokens from 3  regrant same-token
store S  accepts token >= seen

0s   A acquire
4s   A write "before" delay 10s
5s   A crash 2s
10s  A acquire
11s  A write "after"
