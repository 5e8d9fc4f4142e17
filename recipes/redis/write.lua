-- Writes only with a token that's newer than all that this row has seen: one write per grant.
-- Answers "accepted", or why not: "stale", "duplicate", "missing".
-- Call: redis-cli -c --eval write.lua account:7 , 42 100
local token, balance = ARGV[1], ARGV[2]
if not token:find('^[1-9]%d*$') then return 'missing' end
local seen = redis.call('HGET', KEYS[1], 'fence') or '0'
if token == seen then return 'duplicate' end
-- Tokens have 64 bits and Lua's numbers 53, so compare them as text: the longer one is higher.
if #token < #seen or #token == #seen and token < seen then return 'stale' end
redis.call('HSET', KEYS[1], 'balance', balance, 'fence', token)
return 'accepted'
