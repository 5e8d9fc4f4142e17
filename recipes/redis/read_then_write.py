# One try at a debit that counts once for each key. Call it through retry.py:
#   retry(lock, lambda token: debit(db, token, 7, "order-1", 10))
# Returns ("done", "paid" or "insufficient"), ("rejected", None) if this try
# took no money, or ("unknown", None) if it may have.
# Needs: pip install redis, and a client with a timeout (or a RedisCluster):
#   db = redis.Redis("127.0.0.1", 6379, socket_timeout=20)
#   db.hsetnx("account:7", "balance", 100)
import logging

import redis

log = logging.getLogger(__name__)

# Lua's numbers have only 53 bits, so compare tokens as text: longer is higher.
RAISE = """
if redis.call('HEXISTS', KEYS[1], 'balance') == 0 then
  return redis.error_reply("there's no " .. KEYS[1])
end
local token = ARGV[1]
local fence = redis.call('HGET', KEYS[1], 'fence') or '0'
if #fence < #token or (#fence == #token and fence < token) then
  redis.call('HSET', KEYS[1], 'fence', token)
  return true
end
return false
"""

WRITE = """
local token, amount, old_balance, balance, result = unpack(ARGV)
if redis.call('EXISTS', KEYS[2]) == 1 then
  if redis.call('HGET', KEYS[2], 'amount') ~= amount then
    return redis.error_reply(KEYS[2] .. " is another request's key")
  end
  return redis.call('HGET', KEYS[2], 'result')
end
if redis.call('HGET', KEYS[1], 'fence') ~= token then return false end
if redis.call('HGET', KEYS[1], 'balance') ~= old_balance then return false end
redis.call('HSET', KEYS[1], 'balance', balance)
redis.call('HSET', KEYS[2], 'amount', amount, 'result', result)
return result
"""


def debit(
    db: redis.Redis, token: int, account: int, key: str, amount: int
) -> tuple[str, str | None]:
    token = int(token)
    if token <= 0:
        raise ValueError("tokens start at 1")
    if not 0 < len(key.encode()) <= 200:
        raise ValueError("the key must have 1 to 200 bytes")
    if not isinstance(amount, int) or amount <= 0:
        raise ValueError("the amount must be a positive integer")
    row = f"account:{account}"
    # Each account has its own keys: the braces put them in its cluster slot.
    request = "request:{" + row + "}:" + key

    try:
        # 1. Raise the fence. This shuts out older tries.
        raised = db.eval(RAISE, 1, row, token)
        if not raised:
            return "rejected", None

        # 2. Read from the primary, and do your work. Write nothing yet.
        old_balance = int(db.hget(row, "balance"))
        balance = old_balance
        result = "insufficient"
        if balance >= amount:
            balance -= amount
            result = "paid"

        # 3. In one script, check the key, the fence and the balance.
        values = [token, amount, old_balance, balance, result]
        reply = db.eval(WRITE, 2, row, request, *values)
        if not reply:
            return "rejected", None
        return "done", reply.decode() if isinstance(reply, bytes) else reply
    except (redis.ConnectionError, redis.TimeoutError) as error:
        log.warning("token %s: %s", token, error)
        return "unknown", None
