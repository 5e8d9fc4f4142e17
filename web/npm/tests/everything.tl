# Every kind of event, on two locks and three stores, with names in several scripts 🧪.
lock L  lease 10s  tokens from 9007199254740993
lock 锁  lease 5s  tokens global from 7
store S  accepts token > seen
store T  accepts any
store 库  accepts token = holder
lock K  lease 10s  tokens from 1  queue early-tokens unchecked
lock K2  half of K
lock N  on 3 nodes
store Gate  accepts any  forwards to Key after 100ms
store Key   accepts token >= seen + key
store Two   accepts token > seen  gap 1s
store 库存 = "1"  accepts any
client C  clock +2s rate 110%
step 1s

A acquire L                     -> granted, lease=10s, token=9007199254740993
B acquire L                     -> denied
A write "a" to S under L        -> accepted
A write "again" to S under L    -> rejected duplicate
A write "none" to S under L without token  -> rejected missing
A renew L
A check then write "kept" to T under L after 500ms  -> accepted
A raise 库 row 账户 under L
B write "b" to 库 row 账户 under L with token 1      -> rejected not-holder
A release L
A release L                     -> denied
A renew then write "no" to T under L                 -> skipped
B acquire L
+500ms B raise S under L
B renew L
A raise S under L
C acquire 锁
C pause 20s
lease of C expires
A acquire 锁
A write "new" to T row 行 under 锁 delay 2s
C resumes
C write "late" to T row 行 under 锁
C renew 锁                      -> granted

# From here on, what befalls everybody.
60s  D acquire K
     E acquire K                                     -> queued
     F acquire K                                     -> queued
     E pause 20s
     F pause 2s
     D renew K
69s  D renew K
78s  D release K
     E resumes
     D renew K                                       -> denied
     F acquire L reply lost                          -> unanswered
     F mint L
100s D acquire K
     D write "paid" to Gate under K key "k" copy after 10ms  -> accepted
     D write "paid" to Key under K key "k" task t reply lost -> replayed
     D write "two" to Two under K                    -> accepted
     D write "gone" to S under K lost                -> unanswered
     D write -1 to 库存 under K min 0                   -> accepted
     D read S
     D read 库 row 账户 under K fenced                   -> rejected
     D partition
     D read S                                        -> unanswered
     D mint K                                        -> denied
     D check then write "no" to Two under K
     D heal
     D partition keeps messages
     D write "kept" to S under K
     D release K
     D heal
     D acquire K delay 10ms reply delay 10ms
     D clock -1s
     D crash 1s keeps token
+500ms D read S
     D restarts
     D retry
     F work 1s under L task t                        -> skipped
     A work 1s under K task t
     K snapshot
     K failover losing 1s renewing
     K restore bump 5
     K reset
     K restart
     K split
     K heal
     K clock +1s
     N node 1 crash 1s
     N node 2 clock +1s
     Two snapshot
     Two restore raising
     Two collect
     Two delete row x
     Two restart
     Two slow 1s

expect T row 行 = "late"
expect acknowledged-write-lost violated
