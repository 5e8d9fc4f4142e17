# Numbers that are added, and values from the start.
lock L  lease 10s  tokens from 41
store S = ten  accepts any
#! 10..13 wrong-quotes => store S = "ten"  accepts any
store T =  accepts any
#! 11..18 missing-value
store U = "1" = "2"
#! 14..15 unknown-setting
store V  rows X = "1" X = "2"
#! 24..25 given-twice
A write -3000000000 to S
#! 8..19 number-too-large
A write -1 min to S
#! 15..17 bad-number
A write -1 min -5 to S
#! 15..17 bad-number
A write "9" min 0 to S
#! 12..15 unknown-setting
A write -1 mim 0 to S
#! 11..14 unknown-setting => A write -1 min 0 to S
