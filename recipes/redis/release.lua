-- Gives a lock back, if it's still yours. 0 means that your lease had expired.
-- Call: redis-cli -c --eval release.lua 'lock:{report}' , 42
if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
return redis.call('DEL', KEYS[1])
