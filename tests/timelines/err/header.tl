# The scene: settings, policies, sources, names.
lock L  laese 10s
#! 8..13 unknown-setting => lock L  lease 10s
lock M  tokens from nowhere
#! 20..27 bad-number
lock N  tokens random
#! 15..21 unknown-token-source
store S  accepts token < seen
#! 17..29 unknown-policy => store S  accepts token > seen
store T  acepts any
#! 9..15 unknown-setting => store T  accepts any
store S  accepts any
#! 6..7 declared-twice
client L  clock +5s
#! 7..8 name-taken
client A  clock fast
#! 16..20 bad-duration
client B  rate 0%
#! 15..17 bad-rate
client 1st
#! 7..10 bad-name
lock
#! 4..4 missing-name
lock lease 10s
#! 5..10 bad-name
step 1
#! 5..6 no-unit => step 1s
store N  accepts any
#! 6..7 name-taken
