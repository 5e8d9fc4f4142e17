lock  L  lease 10s  tokens from 41
store S  accepts key once

0s   A acquire
5s   A write "price 90" key "a1" delay 10s
10s  B acquire
10s  B write "price 95" key "b1"
20s  A retry
