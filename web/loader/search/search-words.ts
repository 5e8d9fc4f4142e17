// The vocabulary of the search. What leads to just one page belongs in `search` in its `lesson.toml`.

// Each line has ways to say one thing, in both languages. English endings don't matter.
export const SYNONYMS = [
  "zookeeper, zk",
  "postgresql, postgres, pg, pgsql, psql",
  "kubernetes, k8s, kube",
  "dynamodb, dynamo, ddb",
  "redisson, redission",
  "redlock, red lock, 红锁",
  "database, db, 数据库",
  "lock, mutex, 锁, 加锁, 上锁, 抢锁",
  "distributed, 分布式",
  "unlock, release, 解锁, 释放, 放锁",
  "delete, del, remove, 删, 删除, 删掉",
  "someone else, somebody else, another client, another thread, another process, 别人, 他人, 其他线程, 别的线程, 其他人",
  "expire, expiry, expiration, ttl, timeout, time out, run out, ran out, 过期, 到期, 超时, 有效期",
  "renew, renewal, extend, refresh, keepalive, keep alive, heartbeat, 续期, 续租, 续约, 续命, 续锁, 延期, 保活, 心跳",
  "watchdog, watch dog, 看门狗",
  "lease, 租约, 租期",
  "job, work, task, 业务, 任务",
  "done, finish, complete, 执行完, 跑完, 做完, 干完, 处理完, 完成, 结束",
  "run, ran, execute, 执行, 运行, 跑",
  "pause, freeze, froze, frozen, stall, suspend, 暂停, 停顿, 卡顿, 假死, 挂起",
  "gc, fgc, fullgc, full gc, stw, stop the world, garbage collection, 垃圾回收",
  "crash, die, died, dies, kill, oom, go down, goes down, went down, 崩溃, 宕机, 挂了, 挂掉, 崩了, 死机",
  "stuck, deadlock, never released, not released, 死锁, 卡死, 不释放, 没释放",
  "failover, fail over, switchover, 主从切换, 主备切换, 故障转移, 切主",
  "master, primary, 主库, 主节点",
  "replica, slave, 从库, 从节点",
  "split brain, splitbrain, two leaders, two masters, 脑裂, 双主",
  "election, elect, 选主, 选举",
  "lose, lost, loss, 丢, 丢失, 丢掉",
  "twice, double, duplicate, more than once, multiple times, 两次, 两遍, 重复",
  "exactly once, 恰好一次, 精确一次, 只执行一次",
  "cron, cronjob, crontab, scheduled, scheduler, 定时, 跑批",
  "oversell, oversold, 超卖, 卖超, 超售",
  "stock, inventory, 库存",
  "flash sale, 秒杀, 抢购",
  "payment, pay, paid, charge, 支付, 付款, 扣款, 扣费",
  "idempotent, idempotency, idempotence, dedup, 幂等, 幂等性, 防重, 去重",
  "optimistic, cas, occ, compare and swap, compare and set, 乐观",
  "version, 版本, 版本号",
  "transaction, transactional, tx, txn, 事务",
  "token, 令牌",
  "fencing, 栅栏, 围栏, 防护",
  "check, validate, verify, 校验, 检查, 验证",
  "snowflake, 雪花, 雪花算法",
  "uuid, guid",
  "auto increment, autoincrement, 自增",
  "sequential, 顺序节点, 有序节点",
  "ephemeral, 临时",
  "reentrant, re entrant, reentrancy, 可重入, 重入",
  "clock, 时钟, 系统时间, 服务器时间",
  "skew, drift, out of sync, 漂移, 不准, 不同步",
  "overflow, wraparound, wrap around, 溢出, 回绕, 用完",
  "cannot, can't, 管不了",
  "reply, response, 响应, 答复, 应答",
  "vs, versus, difference, 对比, 区别, 选型",
  "interview, 面试, 面试题, 八股, 八股文, 面经",
  "lab, workbench, playground, 演练场, 工作台",
].map((line) => line.split(", "));

// Words of a sentence that say nothing about its topic.
export const FILLERS = `
  a an the i my me we our you your it its this that is are was were be been am do does did has have had can could should
  would will how what why when which who to of in on at for with by from as and or if but so there get got use s t
  怎么办 怎么 怎样 如何 为什么 为啥 什么 是不是 会不会 能不能 有没有 可以 应该 还是 但是 我们 请问 问题 解决 导致 时候 一个
  的 了 吗 呢 啊 我 是 把 被 就 还 和 在 咋办`
  .trim()
  .split(/\s+/);
