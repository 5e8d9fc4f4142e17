lock L  lease 10s  tokens from 41
store S  accepts token > seen

t0  A acquire -> lease=10s, token=41
t1  A pause 30s
t2  lease expires
t3  B acquire -> token=42 -> storage accepts
t4  A resumes -> token=41 -> storage rejects
