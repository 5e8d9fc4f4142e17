lock L  lease 10s  tokens from 41
store S  accepts any

0s   A acquire
1s   A pause 18s
2s   A write "price 90" row item-7
11s  B acquire
13s  B write "price 95" row item-7
