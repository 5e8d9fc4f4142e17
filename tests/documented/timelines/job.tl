# The job takes longer than the lease: B gets the lock and does the same job.
lock L  lease 30s

0s   A acquire
0s   A work 40s task daily then release
10s  B acquire            -> denied held
10s  B work 40s           -> skipped
30s  B acquire            -> granted
30s  B work 40s task daily then release
expect job-ran-twice at 30s
