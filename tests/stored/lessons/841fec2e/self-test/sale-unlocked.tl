lock L  lease 30s
store S = "1"  accepts any

0ms    A acquire
10ms   A read
40ms   A write -1 delay 100ms
70ms   A release
80ms   B acquire
100ms  B read
200ms  B write -1
