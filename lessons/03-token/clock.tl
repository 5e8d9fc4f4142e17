lock L  lease 10s  tokens client-time
store S  accepts token > seen
client B  clock -15s

20s  A acquire
+1s  A check then write "A"
31s  B acquire
32s  B check then write "B"
