lock L  lease 10s  tokens from 41
store bucket  accepts absent

0s   A acquire
3s   A write "v1" delay 14s
11s  B acquire
13s  B write "v2"
