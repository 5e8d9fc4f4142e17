lock L  lease 40s
store Turns = 0

# No release ever reaches ZooKeeper, and yet both get their turn.
worker A, B:
  acquire
  write +1

finally Turns = 2
