lock L  lease 5m
store S  accepts absent

0s   A acquire
1m   A pause 7m
2m   A write "a.csv"
6m   B acquire
10m  B write "b.csv"
finally S = "b.csv"
