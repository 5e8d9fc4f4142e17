# Numbers, times and values that are not.
lock L  lease 10s  tokens from 41
store S  accepts token > seen
A pause 30
#! 8..10 no-unit => A pause 30s
A work
#! 6..6 missing-duration
A pause 3days
#! 8..13 bad-duration
A pause 25h
#! 8..11 duration-too-long
1.2345s A acquire
#! 0..7 bad-duration
A acquire -> token=4,100
#! 19..24 bad-number
A acquire -> token=x
#! 19..20 bad-number
A acquire -> token=18446744073709551616
#! 19..39 number-too-large
A write x
#! 8..9 wrong-quotes => A write "x"
A write "x
#! 8..10 unclosed-quote => A write "x"
A write
#! 7..7 missing-value
