# The fix says: `min 0`
store Stock = 1
always Stock >= 0

worker A, B:
  read
  if value > 0: write -1
