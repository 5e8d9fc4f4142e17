lock L  lease 10s  tokens from 41
store S = "price 100"  accepts any

0s   A acquire
1s   A pause 12s
10s  lease expires
11s  B acquire
12s  B write "price 95"
13s  A resumes
14s  A write "price 90"
expect acknowledged-write-lost violated
