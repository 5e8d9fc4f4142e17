// A lock in Redis that gives a higher token with each grant.
// Read, not run: this follows Redisson's RedissonFencedLock.java.
//   var lock = new RedissonGrant(redisson, "lock:account:7");
// The name is a Redis key. If it's also your cache's, it locks nobody out.
// Renaming a lock starts another counter: stop all clients, and copy the old
// value of redisson_lock_token:{name} first.
// Redis must not lose the counter: appendonly yes, appendfsync always,
// maxmemory-policy noeviction, and no failover to an asynchronous replica.
import java.util.concurrent.TimeUnit;
import org.redisson.api.RFencedLock;
import org.redisson.api.RedissonClient;

public final class RedissonGrant {
  private final RFencedLock lock;

  public RedissonGrant(RedissonClient redisson, String name) {
    lock = redisson.getFencedLock(name);
  }

  // Waits 5 seconds for a lease of 10. Returns a new token, or null.
  // Don't call getToken() later instead: it may give the next holder's.
  public Long acquire() {
    return lock.tryLockAndGetToken(5, 10, TimeUnit.SECONDS);
  }

  // Call it on the thread that took the lock.
  public void release(long token) {
    try {
      lock.unlock();
    } catch (IllegalMonitorStateException expired) {
      // The lease has expired, which doesn't change the write's result.
    }
  }
}
