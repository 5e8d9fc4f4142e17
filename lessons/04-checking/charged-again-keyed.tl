lock  L  lease 10s  tokens from 41
store S = "100"  accepts token >= seen + key

0s   A acquire
2s   A write -30 key "order-7" reply lost
7s   A release
9s   A acquire
11s  A write -30 key "order-7"
always S >= 70
