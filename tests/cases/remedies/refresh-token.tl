# The fix says: `accepts absent`
title "A dead refresh token wins"
ask "How slow can the provider be?"
lock Redis lease 45s
store Credentials = "rt-1"

0s api-1 acquire
0.1s api-1 read
0.2s api-1 work 50s task refresh note "slow OAuth provider"
10s api-2 acquire -> denied
45.1s api-2 acquire
45.2s api-2 read
45.3s api-2 work 1s task refresh
46.3s api-2 write "rt-2" from read
46.4s api-2 release
50.2s api-1 write "dead token" from read
