lock L  lease 5m
store S  accepts any

0s   A acquire
1m   A check then write "a.csv" after 1m
90s  A pause 390s
6m   B acquire
6m   B work 4m
always S != "a.csv"
