# The fix says: `key`
store Charged = 0

0s A write +100 task order key "a" reply lost
5s A write +100 task order key "b"
