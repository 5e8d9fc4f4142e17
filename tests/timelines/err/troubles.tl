# What befalls clients, locks and stores, and what writes and reads can say, said wrongly.
lock  L
store S
A work
#! 6..6 missing-duration
A crash 3s keps token
#! 11..15 unknown-setting => A crash 3s keeps token
A crash 3s keeps tokne
#! 17..22 unknown-setting => A crash 3s keeps token
A partition from M
#! 17..18 unknown-setting
A partition form L
#! 12..16 unknown-setting => A partition from L
A clock
#! 7..7 missing-duration
A clock 5
#! 8..9 no-unit => A clock 5s
A acquire reply
#! 15..15 unknown-setting
A read S from memory
#! 14..20 unknown-setting
A read S fencedd
#! 9..16 unknown-setting => A read S fenced
A retry dealy 2s
#! 8..13 unknown-setting => A retry delay 2s
A write "x" operation one
#! 22..25 bad-number
A write "x" operation 99999999999
#! 22..33 number-too-large
A write "x" key k
#! 16..17 wrong-quotes => A write "x" key "k"
A write "x" from cache
#! 17..22 unknown-setting
A write "x" reply slow
#! 18..22 unknown-setting
A write "x" copy 2s
#! 17..19 unknown-setting
A write "x" task
#! 16..16 missing-name
A write "x" lost lost
#! 17..21 given-twice
A write "x" undone
#! 12..18 unknown-setting => A write "x" undoing
A mint -> denied because
#! 17..24 unknown-reason
L failover losing
#! 17..17 missing-duration
L failover renewin
#! 11..18 unknown-setting => L failover renewing
L failovr
#! 2..9 unknown-action => L failover
L restore bump x
#! 15..16 bad-number
L snapshot now
#! 11..14 leftover => L snapshot
L
#! 1..1 missing-action
S restore rising
#! 10..16 unknown-setting => S restore raising
S collect X
#! 10..11 leftover => S collect
S slow
#! 6..6 missing-duration
S explode
#! 2..9 unknown-action
lease expires -> storage accepts
#! 17..24 which-client
expect L holder A
#! 16..17 missing-equals => expect L holder = A
expect L taken
#! 9..14 incomplete-expectation
expect S watermark 42
#! 19..21 missing-equals => expect S watermark = 42
expect A belives
#! 9..16 incomplete-expectation => expect A believes
expect S watermark = 42 at noon
#! 27..31 bad-duration
A read -> value=x
#! 16..17 wrong-quotes => A read -> value="x"
