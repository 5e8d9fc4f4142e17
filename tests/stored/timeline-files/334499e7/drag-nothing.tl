drag nothing
lock L
A acquire
A crash
5s L fails over
