# The fix says: `min 0`
title "促销超卖"
ask "锁要多长才不会超卖?"
lock 商品锁 lease 5s drag
store 库存 = 1
always 库存 >= 0

0s 请求1 acquire
0.1s 请求1 read
0.2s 请求1 work 6s task 订单1 note "数据库很慢"
5.1s 请求2 acquire
5.2s 请求2 read
5.5s 请求2 check then write -1
5.6s 请求2 release
6.2s 请求1 write -1
6.3s 请求1 release
