title "A late write"
lock L  lease 10s  tokens from 41
store S  accepts token > seen

0s   A acquire           caption "A gets token 41"
1s   A pause 15s drag    caption "A is paused"
2s   A write "price 90"  caption "S rejects the old price"
11s  B acquire           caption "B gets token 42"
13s  B write "price 95"  caption "S takes the new price"
expect S = "price 95"
