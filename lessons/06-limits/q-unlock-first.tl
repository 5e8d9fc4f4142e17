lock L  lease forever
store Stock = 10

# Others see a write only at the commit, which follows the release.
worker A, B:
  acquire
  read
  release
  write -1 from read

finally Stock = 8
