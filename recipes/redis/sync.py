import redis
from grant import RedisLock
from set_value import set_value

db = redis.Redis("127.0.0.1", 6379, socket_timeout=20)
lock = RedisLock(db, "account:7")

token = lock.acquire()
if token is None:
    raise TimeoutError("the lock is taken")
try:
    balance = 250  # work out your value here, after you've got the lock
    print(set_value(db, token, 7, balance))  # done
finally:
    lock.release(token)
