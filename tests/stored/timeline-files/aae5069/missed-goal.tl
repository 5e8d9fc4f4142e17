store S = "1"
0s A write -2
always S >= 0
