# 面试官问：锁过期了，业务还没执行完，怎么办？
lock L  lease 10s  tokens from 41
store Orders  accepts token > seen

0s   A acquire
0s   A work 20s -> storage rejects stale
11s  B acquire
11s  B write "B"
expect acknowledged-write-lost holds
