lock L  lease 5m
store S  accepts any

0s   A acquire
1m   A pause 7m
2m   A write "a.csv"
6m   B acquire
6m   B work 4m
always S != "a.csv"
