lock L  lease 15s  tokens log from 100
store S  accepts any

0s   worker-1 acquire
4s   worker-1 renew
5s   worker-1 pause 20s
6s   worker-1 write "worker-1"
20s  worker-2 acquire
21s  worker-2 write "worker-2"
