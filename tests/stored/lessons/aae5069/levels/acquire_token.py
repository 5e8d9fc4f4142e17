import time
import uuid

from redis.lock import Lock

# Grant and token are one step, so tokens are in the order of the grants.
ACQUIRE = """
if redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) then
    return redis.call('INCR', KEYS[2])
end"""


def acquire_token(lock: Lock) -> int:
    """Like lock.acquire(), but returns a fencing token."""
    owner = uuid.uuid4().hex.encode()
    args = (lock.name, f"{lock.name}:token", owner, int(lock.timeout * 1000))
    while (token := lock.redis.eval(ACQUIRE, 2, *args)) is None:
        time.sleep(lock.sleep)
    lock.local.token = owner
    return int(token)
