lock L  lease 10s
store S
0s A acquire
1s A pause 25s
2s A write "a"
11s B acquire
13s B write "b"
