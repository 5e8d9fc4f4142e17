lock L  lease 10s  tokens uuid
store S  accepts any

0s   A acquire
3s   A pause 13s
4s   A write "for Ann" row seat-7
10s  B acquire
12s  B write "for Bob" row seat-7
19s  A release
