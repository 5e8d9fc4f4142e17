lock L  lease 10s
store S  accepts any
