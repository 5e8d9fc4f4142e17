# A暂停得比锁的期限还长，醒来以后照样写入。
lock L  lease 10s
store S  accepts any

0s   A acquire
1s   A pause 15s
2s   A write "A"
11s  B acquire
12s  B write "B"
