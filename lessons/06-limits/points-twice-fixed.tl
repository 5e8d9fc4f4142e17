store S = "0"  accepts key once

2s  A write +10 key "order-7"
8s  B write +10 key "order-7"
