store Bucket  accepts absent

0s  A write "A" row leader
1s  B write "B" row leader
2s  Bucket delete row leader
