# A renewal keeps a token that was minted after the grant.
lock L  lease 10s  tokens from 41  minted later
store S  accepts token >= seen

0s  A acquire
1s  A mint       -> token=41
2s  A renew      -> granted
3s  A write "a"  -> accepted
