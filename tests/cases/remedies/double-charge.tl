# The fix says: `key`
lock L
store Charged = 0

0s A acquire
1s A pause 15s
11s B acquire
12s B write +100 key "order-7"
16s A write +100 key "order-7"
