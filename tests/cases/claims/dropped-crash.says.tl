# explore. Right result: B is locked out by A's crash, as run says.
# SETNX worked, EXPIRE was never sent.
lock Master  lease forever
0s   A acquire
1ms  A crash
5s   B acquire
5s   B work 1s task poll
4m   B acquire
4m   B work 1s task poll then release
