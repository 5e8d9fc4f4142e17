# Redis was killed and restarted with its append-only file. B gets the next token.
# Lock: Redis 7.0.15. Store: PostgreSQL 15.18.
lock  L  lease 1s  tokens from 1
store S  accepts token > seen

0s      A acquire -> token=1
366ms   A write "100" -> accepted
588ms   L snapshot
588ms   L restore
1s      B acquire -> token=2
1.383s  B write "200" -> accepted

expect S = "200"
expect S watermark = 2
