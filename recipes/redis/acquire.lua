-- Takes a lock for some milliseconds, and returns the token of this grant. Nothing means that somebody
-- else holds it. The counter is a key of its own and never expires.
-- Redis must not lose the counter: "appendonly yes", "appendfsync always", "maxmemory-policy noeviction",
-- and no failover to an asynchronous replica. If you can't have that, take the tokens from elsewhere.
-- The braces put both keys into one slot of a cluster. If you rename a counter, carry its value over.
-- Call: redis-cli -c --eval acquire.lua 'lock:{report}' 'token:{report}' , 10000
if redis.call('EXISTS', KEYS[1]) == 1 then return false end
redis.call('INCR', KEYS[2])
-- Read it as text: Lua's numbers have 53 bits.
local token = redis.call('GET', KEYS[2])
redis.call('SET', KEYS[1], token, 'PX', ARGV[1])
return token
