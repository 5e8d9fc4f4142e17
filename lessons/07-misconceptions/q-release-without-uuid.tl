lock L  lease 10s

0s   A acquire
1s   A pause 13s
2s   A release unchecked
11s  B acquire
17s  C acquire
