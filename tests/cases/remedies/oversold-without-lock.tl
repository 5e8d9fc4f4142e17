# The fix says: `min 0`
store Stock = 1

0s A write -1  note "first order"
1s B Writes -1  # the second order
