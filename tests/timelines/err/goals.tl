store S
always
#! 6..6 missing-name
always T >= 0
#! 7..8 unknown-store => always S >= 0
always S
#! 8..8 unknown-setting
always S => 0
#! 9..11 unknown-setting
always S > "x"
#! 11..14 bad-number
always S = 1.5
#! 11..14 bad-number
finally S = done
#! 12..16 wrong-quotes => finally S = "done"
finally: S = 1
#! 7..8 leftover => finally S = 1
finally S = 1 at 3s
#! 14..19 leftover
alwyas S = 1
#! 0..6 unknown-statement => always S = 1
3s always S = 1
#! 0..2 leftover => always S = 1
