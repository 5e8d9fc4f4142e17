# A worker that takes a lock, works, and writes with its fencing token.
# Start two, each in its own terminal:
#   python3 worker.py A 20      works for 20 seconds, longer than its lock
#   python3 worker.py B 0       gets the lock when A's has expired
# Needs: pip install redis. REDIS_URL says where the server is.
import os, sys, time
import redis

name, seconds = sys.argv[1], float(sys.argv[2])
url = os.environ.get("REDIS_URL", "redis://127.0.0.1:6379")
db = redis.from_url(url, decode_responses=True)
if db.info("cluster").get("cluster_enabled"):
    db = redis.RedisCluster.from_url(url, decode_responses=True)

# Takes the lock for 3 seconds, and counts the token in the same step.
# The counter never expires.
acquire = """
    if redis.call('EXISTS', KEYS[1]) == 1 then return false end
    local token = redis.call('INCR', KEYS[2])
    redis.call('SET', KEYS[1], token, 'PX', 3000)
    return token"""

# Writes only with a token that's newer than the last one that it has seen.
write = """
    local seen = tonumber(redis.call('HGET', KEYS[1], 'fence') or '0')
    if tonumber(ARGV[1]) <= seen then return 0 end
    redis.call('HSET', KEYS[1], 'fence', ARGV[1], 'author', ARGV[2])
    return 1"""

while not (token := db.eval(acquire, 2, "lock:{report}", "token:{report}")):
    time.sleep(0.2)
print(f"{name} has the lock, with token {token}", flush=True)

# Slow work, garbage collection, a suspended laptop.
time.sleep(seconds)

written = db.eval(write, 1, "{report}:7", token, name)
answer = "accepted" if written else "rejected: it has seen a newer token"
print(f"{name}'s write was {answer}")
