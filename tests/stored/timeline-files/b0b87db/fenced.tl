lock  L  lease 10s  tokens from 40
store S  accepts token > seen

0s   A acquire                -> token=40
1s   A write "v0"             -> accepted
10s  A acquire                -> token=41
21s  B acquire                -> token=42
22s  B read                   -> value="v0"
23s  A write "late"           -> accepted
24s  B write "v0+b"  -> accepted
