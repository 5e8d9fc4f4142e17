lock  L   lease 10s  tokens from 41
lock  L2  half of L
store S   accepts token + operation > seen

0s   A acquire L   -> token=41
1s   L split
10s  B acquire L   -> token=42
     C acquire L2  -> token=42
12s  B write "b" operation 1  -> accepted
     C write "c" operation 1  -> rejected other-owner
expect grant-order-broken violated
expect S = "b"
