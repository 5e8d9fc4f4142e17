# Jobs with something missing, or with what only a write can have.
lock L  lease 10s
A work
#! 6..6 missing-duration
A work 40
#! 7..9 no-unit => A work 40s
A work 40s then
#! 15..15 unknown-setting
A work 40s then relase
#! 16..22 unknown-setting => A work 40s then release
A work 40s then release uncheked
#! 24..32 unknown-setting => A work 40s then release unchecked
A work 40s task
#! 15..15 missing-name
A work 40s to S
#! 11..13 unknown-setting
A work 40s under M
#! 17..18 unknown-lock => A work 40s under L
A work 40s task a task b
#! 18..22 given-twice
A work 40s renewing 10s
#! 11..23 unknown-setting => A work 40s renewing every 10s
A work 40s renewing every
#! 25..25 missing-duration
A work 40s renewing every 0s
#! 26..28 zero-interval
A work 40s while holding
#! 17..24 unknown-setting
