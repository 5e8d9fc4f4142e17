# The fix says: (no `unchecked`). Jobs can still overlap
lock L  lease 10s drag

0s A acquire
1s A work 12s then release unchecked
11s B acquire
12s B work 8s then release unchecked
22s C acquire
23s C work 8s then release unchecked
