# `web-1` is a slip for `web-01`. A client that's only paused, and never does anything, makes the accident vanish.
lock Redis  lease 10s
store DB
0s   web-01 acquire
1s   web-1 pause 18s
2s   web-01 write "old"
11s  web-02 acquire
13s  web-02 write "new"
