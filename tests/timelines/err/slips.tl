# Slips that would otherwise tell another story.
lock L
store S
worker1 acquire
wroker1 pause 30s
#! 0..7 misspelt-name => worker1 pause 30s
lock expires
#! 0..12 lock-expires => lease expires
worker1 raise lost
#! 14..18 arrives-at-once
