lock L  lease 10s  tokens from 41
store S  accepts token > seen

0s   A acquire
4s   A renew then write "A" after 2s
5s   A pause 16s
15s  B acquire
17s  B write "B"
