lock L  lease 10s    queue early-tokens
lock M  lease 10s  tokens from 250 bits 8 wrap
lock H  half of L
lock N  on 3 nodes
store S = "1" accepts token > seen
store T  accepts any
client A  clock -3s
0ms A acquire L
0ms A work 12s under L then release -> S accepts
0ms B resumes -> S accepts
10000ms A check then write -1 to S under L
11000ms A crash 2s
11000ms A pause 9s
21000ms A acquire L
31000ms L failover
