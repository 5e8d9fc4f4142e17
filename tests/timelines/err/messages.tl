# Messages on their way, told wrongly.
lock L  lease 10s
store S  accepts any
client B  counts
#! 16..16 unknown-setting
client C  counts from answer
#! 22..28 unknown-setting
client D  counts from request counts from reply
#! 30..36 given-twice
A acquire delay
#! 15..15 missing-duration
A acquire L dely 2s
#! 12..16 unknown-setting => A acquire L delay 2s
A renew reply late
#! 14..18 unknown-setting
A renew reply lost reply delay 2s
#! 19..24 given-twice
A acquire unchecked
#! 10..19 unknown-setting
A release copy 2s
#! 15..17 unknown-setting
A write "x" reply delay 2s
#! 18..23 unknown-setting
A partition keeps token
#! 18..23 unknown-setting
A partition from L keps messages
#! 19..23 unknown-setting
