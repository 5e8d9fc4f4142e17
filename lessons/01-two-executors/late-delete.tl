lock L  lease 10s

0s   A acquire
6s   A pause 9s
7s   A release unchecked  note "DEL"
11s  B acquire
