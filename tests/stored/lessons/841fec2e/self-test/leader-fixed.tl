lock L  lease 15s  tokens from 41
store S  accepts token + operation > seen

0s   A acquire
4s   A pause 26s
5s   A write "price 90" operation 1
17s  B acquire
20s  B write "price 95" operation 1
26s  B write "price 99" operation 2
