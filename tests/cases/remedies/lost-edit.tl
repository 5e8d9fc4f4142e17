# The fix says: `accepts version = read`
store Page = "draft"

0s A read
1s B read
2s B write "b" from read
3s A write "a" from read
