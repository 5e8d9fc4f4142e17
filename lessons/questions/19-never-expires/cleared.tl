lock L  lease forever

0s   A acquire
0s   A work 60s then release
40s  L revoke
45s  B acquire -> granted
45s  B work 20s then release
expect job-ran-twice violated
