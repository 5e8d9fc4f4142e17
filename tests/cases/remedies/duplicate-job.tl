# The fix says: `accepts absent`
lock L  lease 30s

0s A acquire
0s A work 40s task daily then release
30s B acquire
30s B work 40s task daily then release
