lock L  lease 10s  tokens from 41
store S  accepts token > seen
client A  clock +15s

0s   A acquire
4s   A pause 18s
5s   A write "price 90"
10s  B acquire
13s  B write "price 95"
