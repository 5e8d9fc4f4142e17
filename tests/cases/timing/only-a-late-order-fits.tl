lock L  lease 10s  tokens client-time  minted later
lock M  lease 10s    clock -5s  rate 110%
lock H  half of L
lock N  on 3 nodes
store S = "1" accepts any
store T  accepts key once
client B  rate 80%  counts from request
0ms L snapshot
0ms B acquire L copy after 3s
99ms A clock +5s
1099ms A work 12s under L then release -> S accepts
2099ms A release L
3099ms B acquire L -> S accepts
13099ms A write "2" to S under N
14099ms A pause 12s
14099ms L heal
