store S
0s A write "a"
1s A pause 5s drag
