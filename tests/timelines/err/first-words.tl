# Lines that begin in another way than they were meant to, and nothing follows from it.
lokc L  lease 10s
#! 0..4 unknown-statement => lock L  lease 10s
stoer S  accepts any
#! 0..5 unknown-statement => store S  accepts any
A; acquire
#! 1..2 leftover => A acquire
acquire L
#! 0..7 missing-name
A resums
#! 2..8 unknown-action => A resumes
lease of A
#! 10..10 unknown-action
client t3
#! 7..9 bad-name
0s step 2s
#! 0..2 leftover => step 2s
+5s expect S = "x"
#! 0..3 leftover => expect S = "x"
stpe 2s
#! 0..4 unknown-statement => step 2s
exepct S = "x"
#! 0..6 unknown-statement => expect S = "x"
storeT  accepts any
#! 0..6 unknown-statement => store T  accepts any
