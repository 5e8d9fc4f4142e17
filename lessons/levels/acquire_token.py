import re
import time
import uuid

from redis.exceptions import LockError
from redis.lock import Lock

# Grant and token are one step, so tokens are in the order of the grants.
ACQUIRE = """
if redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) then
    return redis.call('INCR', KEYS[2])
end"""


def acquire_token(lock: Lock) -> int:
    """Takes a lock that has a timeout, and returns a fencing token.

    Waits as long as `with lock:` does, and then raises the same LockError.
    """
    owner = uuid.uuid4().hex.encode()
    # A cluster needs both keys in one slot. It hashes only what's in braces, if a key has them.
    slot = lock.name if re.search(r"\{.+\}", lock.name) else "{" + lock.name + "}"
    args = (lock.name, f"{slot}:token", owner, int(lock.timeout * 1000))
    patience = lock.blocking_timeout if lock.blocking else 0
    start = time.monotonic()
    while (token := lock.redis.eval(ACQUIRE, 2, *args)) is None:
        if patience is not None and time.monotonic() + lock.sleep > start + patience:
            raise LockError(f"{lock.name} is still held")
        time.sleep(lock.sleep)
    lock.local.token = owner
    return int(token)
