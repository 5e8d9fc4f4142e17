lock L  lease 10s  tokens from 41
store S

A acquire
A pause 30s
lease expires
B acquire
B write "new"
A resumes
A write "old"

expect S = "old"
