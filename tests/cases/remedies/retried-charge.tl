# The fix says: `key`
store Charged = 0

0s A write +100 reply lost
5s A retry
