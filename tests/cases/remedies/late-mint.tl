# The fix says: no `mint`
lock L  minted later
store S  accepts token >= seen

0s A acquire
11s B acquire
12s B mint
13s B write "b"
14s A mint
15s A write "a"
