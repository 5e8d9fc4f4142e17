# The fix says: `min 20`
store Balance = 100
always Balance >= 20

0s A write -50
1s B write -50
