# Lesson 2's story of a check before the write, without tokens: the class hasn't met them yet.
lock L  lease 10s
store S  accepts any

0s   A acquire
4s   A check then write "price 90" after 3s
6s   A pause 18s
12s  B acquire
15s  B write "price 95"
