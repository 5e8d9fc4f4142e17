import java.util.function.LongSupplier;
import javax.sql.DataSource;
import org.redisson.api.RedissonClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Balances {
  private final DataSource source;
  private final RedissonClient redisson;

  public Balances(DataSource source, RedissonClient redisson) {
    this.source = source;
    this.redisson = redisson;
  }

  @Transactional(propagation = Propagation.NEVER)
  public SetValue.Status set(long account, LongSupplier latestBalance)
      throws Exception {
    var lock = new RedissonGrant(redisson, "lock:account:" + account);
    Long token = lock.acquire();
    if (token == null) throw new IllegalStateException("the lock is taken");
    try {
      return SetValue.set(source, token, account, latestBalance.getAsLong());
    } finally {
      lock.release(token);
    }
  }
}
