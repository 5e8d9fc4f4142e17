lock L  lease 10s
store S  accepts any

0s   A acquire
1s   A pause 20s
2s   A write "for Ann" row seat-7
11s  B acquire
13s  B write "for Bob" row seat-7
