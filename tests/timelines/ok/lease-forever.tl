# A lease that never expires outlasts its holder's crash, any pause and any clock. Only somebody else can end it.
lock L  lease forever

0s   A acquire  -> granted
1s   A crash 5s
2s   L clock +24h
23h  B acquire  -> denied held
+1s  L revoke
+1s  B acquire  -> token=2
expect L holder = B
