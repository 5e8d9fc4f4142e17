import redis
from grant import RedisLock
from read_then_write import debit
from retry import retry

db = redis.Redis("127.0.0.1", 6379, socket_timeout=20)
lock = RedisLock(db, "account:7")

# Takes 10 from account 7, once for the key "order-1".
outcome = retry(lock, lambda token: debit(db, token, 7, "order-1", 10))
print(outcome)  # ('done', 'paid')
