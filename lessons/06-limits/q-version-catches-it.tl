lock L  lease 10s  tokens from 41
store S = "5"  accepts version = read

0s   A acquire
1s   A read
2s   A pause 13s
3s   A write -1 from read
11s  B acquire
13s  B read
18s  B write -1 from read
