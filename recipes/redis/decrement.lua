-- Takes one from stock, if one is left. It needs no lock.
-- Answers "accepted", or "below-min" if none is left.
-- Call: redis-cli -c --eval decrement.lua account:7
local left = tonumber(redis.call('HGET', KEYS[1], 'balance') or '0')
if left < 1 then return 'below-min' end
redis.call('HINCRBY', KEYS[1], 'balance', -1)
return 'accepted'
