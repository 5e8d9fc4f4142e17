# A fence alone still loses a write. Source: https://github.com/etcd-io/etcd/issues/16028
# B is paused with a token that the store hasn't seen, and the restored lock gives C a lower one.
lock  L  lease 10s  tokens from 400
store S  accepts token > seen

0s   L snapshot
0s   A acquire                  -> token=400
10s  B acquire                  -> token=401
11s  B pause 16s
12s  B write "b"                -> accepted
20s  L restore
21s  C acquire                  -> token=400
22s  C write "c"                -> accepted
expect acknowledged-write-lost violated
