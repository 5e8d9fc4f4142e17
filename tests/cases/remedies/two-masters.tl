# The fix says: `accepts absent`
title "Two masters submit the same task"
lock ZooKeeper lease 30s

0s master-1 acquire
1s master-1 work 90s task extract
10s master-1 renew
15s master-1 partition from ZooKeeper
20s master-1 renew
45s master-2 acquire note "failover rebuilds the DAG"
45s master-2 work 76s task watchdog renewing every 10s
91s master-1 work 30s task load
91s master-2 work 30s task load
