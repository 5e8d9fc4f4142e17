# explore --short-pauses. Right result: the near order is described as 'B heals later'.
lock Election  lease 15s  queue unchecked  tokens log from 41
0s   A acquire
0s   A work 40s renewing every 5s while held then release
1s   B acquire
1s   B work 30s renewing every 5s while held
2s   B partition from Election
25s  B heal
42s  C acquire
42s  C work 30s renewing every 5s while held
