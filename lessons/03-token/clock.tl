lock L  lease 10s  tokens client-time
store S  accepts token > seen
client B  clock -15s

20s  A acquire
21s  A write "A"
22s  A release
+9s  B acquire
+1s  B write "B"
