lock L  lease 30s

0s   A acquire
20s  A pause 25s  note "GET"
21s  A release unchecked  note "DEL"
33s  B acquire
