# The fix says: (no `unchecked`), and clients queue
lock L  lease 10s drag

0s A acquire
1s A work 12s then release unchecked
11s B acquire
12s B work 8s then release unchecked
14s C acquire
15s C work 8s then release unchecked
