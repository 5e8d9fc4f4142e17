# If the store has seen the highest token, a fence alone gives an outage. Source: https://github.com/etcd-io/etcd/issues/16028
# The restored lock gives old numbers again, and the store refuses the rightful holder.
lock  L  lease 10s  tokens from 400
store S  accepts token > seen

0s   L snapshot
0s   A acquire                  -> token=400
1s   A pause 26s
2s   A write "a"                -> rejected stale
10s  B acquire                  -> token=401
11s  B write "b"                -> accepted
20s  L restore
21s  C acquire                  -> token=400
22s  C write "c"                -> rejected stale
expect acknowledged-write-lost holds
expect rightful-holder-refused at 22s
