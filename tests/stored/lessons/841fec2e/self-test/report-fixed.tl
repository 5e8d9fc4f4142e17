store S  accepts absent

0s  A write "today"
0s  A work 4s task report
5s  B write "today"
