lock L  lease 5m
store S  accepts absent

0s   A acquire
1m   A check then write "a.mp4" after 1m
90s  A pause 390s
6m   B acquire
10m  B write "b.mp4"
finally S = "b.mp4"
