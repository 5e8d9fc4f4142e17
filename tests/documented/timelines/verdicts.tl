lock  L  lease 10s  tokens from 41
store S  accepts any

0s   A acquire    -> token=41
1s   A pause 12s
10s  B acquire    -> token=42
11s  B write "b"  -> accepted
13s  A write "a"  -> accepted
expect acknowledged-write-lost at 13s
expect tokens-regressed at 13s
expect non-holder-write-accepted at 13s
expect two-believe-they-hold at 10s
