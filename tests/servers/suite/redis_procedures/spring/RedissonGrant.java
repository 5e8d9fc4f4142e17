// Stands in for the recipe of this name: the lock is always free.
import org.redisson.api.RedissonClient;

public final class RedissonGrant {
  private static long lastToken;

  public RedissonGrant(RedissonClient redisson, String name) {}

  public Long acquire() {
    lastToken++;
    return lastToken;
  }

  public void release(long token) {}
}
