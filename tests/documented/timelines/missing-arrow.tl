lock L
A acquire granted
