# The counter goes back, and the new holder is locked out. Skipping numbers fixes that.
lock  L  lease 10s  tokens from 41
store S  accepts token > seen

0s   L snapshot
0s   A acquire            -> token=41, storage accepts
10s  B acquire            -> token=42, storage accepts
20s  L restore
20s  C acquire            -> token=41, storage rejects stale
30s  L restore bump 1000
30s  C acquire            -> token=1041, storage accepts
expect rightful-holder-refused at 20s
