# Expectations without an arrow, with another one, and with another equals sign.
lock L  lease 10s  tokens from 41
store S  accepts any
A acquire granted
#! 10..17 missing-arrow => A acquire -> granted
A acquire -> granted token=41
#! 21..26 missing-arrow => A acquire -> granted -> token=41
A write "x" accepted
#! 12..20 missing-arrow => A write "x" -> accepted
A write "x" => accepted
#! 12..14 wrong-arrow => A write "x" -> accepted
A write "x" --> storage accepts
#! 12..15 wrong-arrow => A write "x" -> storage accepts
A acquire -> token == 41
#! 19..21 missing-equals => A acquire -> token = 41
A acquire -> lease: 10s
#! 18..19 missing-equals => A acquire -> lease= 10s
A acquire ->-> granted
#! 12..14 missing-claim
expect S == "x"
#! 9..11 missing-equals => expect S = "x"
expect S "x"
#! 9..12 missing-equals => expect S = "x"
expect S != "x"
#! 9..11 missing-equals
