lock L  lease 5m  tokens from 1
store S  accepts token = holder  keeps L

0s   A acquire
1m   A pause 7m
2m   A write "a.csv"
6m   B acquire
6m   B work 4m
10m  B write "b.csv"
