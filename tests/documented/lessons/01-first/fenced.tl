lock L  lease 10s  tokens from 41
store S  accepts token > seen

A acquire -> token=41
A pause 30s
lease expires
B acquire -> storage accepts
A resumes -> storage rejects
