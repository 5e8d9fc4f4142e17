lock L  lease 10s    queue early-tokens unchecked
lock M  lease 10s  tokens from 250 bits 8 wrap  reentry same-token
lock H  half of L
lock N  on 3 nodes
store S = "1" accepts token + operation > seen  forwards to T after 2s
store T  accepts token >= seen + key
client A  clock -3s
1000ms N node 1 crash 2s
11000ms A resumes -> S accepts
12000ms 丙 partition from S, T
22000ms 丙 pause 22029ms
27091ms N node 2 clock -4s
37091ms A acquire N
47091ms A work 12s under N then release -> S accepts
47091ms M failover losing 2s
