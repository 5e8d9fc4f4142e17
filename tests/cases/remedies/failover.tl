# The fix says: a failover loses no grant
lock Redis
store S

0s A acquire
1s Redis failover losing 5s
2s B acquire
3s B write "b"
4s A write "a"
