lock L  lease 10s
store S  accepts any

0s   web acquire
2s   web pause 13s
3s   web write "web"
5s   L failover
11s  cron acquire
12s  cron write "cron"
