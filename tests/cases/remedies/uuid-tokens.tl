# The fix says: `tokens log`
lock L  tokens uuid
store S

0s A acquire
1s A write "a"
11s B acquire
12s B write "b"
22s C acquire
23s C write "c"
24s B write "late"
