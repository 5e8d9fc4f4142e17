lock L
store S
A acquire
a write "x"
