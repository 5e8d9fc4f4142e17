# A fence helps. Source: https://github.com/etcd-io/etcd/issues/11456
# The same lock, as wrong as before. The store goes by the numbers: B's is older than C's.
lock L  lease 10s  tokens from 41  queue early-tokens unchecked
store S  accepts token > seen

0s   A acquire -> token=41
1s   B acquire -> queued, token=42
3s   B pause 16s
9s   A renew
18s  A release
     C acquire -> granted, token=43
20s  C check then write "c" -> accepted
     B write "b" -> rejected stale
expect two-believe-they-hold violated
expect acknowledged-write-lost holds
