# Without a store, likewise.
lock L
A acquire -> storage accepts
#! 13..20 no-store => store S  accepts any
A write "x"
