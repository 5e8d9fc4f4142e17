lock L
store S
A acquire
