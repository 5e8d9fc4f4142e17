lock L  lease 30s

0s   A acquire
10s  A renew
15s  A pause 40s
16s  A release  note "Lua"
43s  B acquire
