# An `allow` line names one harm.
allow
#! 5..5 unknown-harm
allow job-run-twice
#! 6..19 unknown-harm => allow job-ran-twice
allow tokens-regressed
#! 6..22 allowed-cause
allow oversold, deadlock
#! 16..24 several-harms
