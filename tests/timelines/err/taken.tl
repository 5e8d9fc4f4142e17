# The line that a fix puts in takes no name that something has already.
L acquire
#! 2..9 no-lock => lock L1  lease 10s  tokens from 1
S write "x"
#! 2..7 no-store => store S1  accepts any
