store Jobs  accepts absent

0s  A write "A" row owner
3s  B write "B" row owner
6s  Jobs delete row owner
9s  B retry
