lock L  lease forever
store Stock = 10

# Others see a write only at the commit, which comes before the release.
worker A, B:
  acquire
  read
  write -1 from read
  release

finally Stock = 8
