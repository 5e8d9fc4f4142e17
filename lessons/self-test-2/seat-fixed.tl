lock L  lease 30s
store Seat  accepts absent

0ms    A acquire
40ms   A write "Ann" delay 100ms
70ms   A release
80ms   B acquire
200ms  B write "Bob"
