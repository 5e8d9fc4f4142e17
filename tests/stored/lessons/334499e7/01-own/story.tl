title "A lock isn't enough"
ask "How long can Client 1 be paused?"
lock "Lock service"  lease 10s
store db.example/orders

0s   "Client 1" acquire
1s   "Client 1" pause 15s drag  note "stop-the-world GC"
11s  "Client 2" acquire
13s  "Client 2" write "new"
16s  "Client 1" write "old"
