lock L  lease 10s  tokens from 250 bits 8 epoch  lock-delay 3s
lock M  lease 10s  tokens from 250 bits 8 refuse  clock -5s  rate 110%
lock H  half of L
lock N  on 3 nodes
store S = "1" accepts token = holder  rows X Y
store T  accepts token >= seen + key
client A  clock -3s
1000ms A acquire L -> S accepts
6541ms B read T row X under L
16541ms L split
18078ms A acquire L
19078ms A read S under L
29078ms A work 12s under L then release -> S accepts
29078ms B release N
30078ms B check then write "2" to S under L
