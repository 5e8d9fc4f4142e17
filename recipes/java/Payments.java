import javax.sql.DataSource;
import org.redisson.api.RedissonClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Payments {
  private final DataSource source;
  private final RedissonClient redisson;

  public Payments(DataSource source, RedissonClient redisson) {
    this.source = source;
    this.redisson = redisson;
  }

  @Transactional(propagation = Propagation.NEVER)
  public ReadThenWrite.Outcome debit(long account, String key, long amount)
      throws Exception {
    var lock = new RedissonGrant(redisson, "lock:account:" + account);
    return Retry.run(lock::acquire, lock::release,
        token -> ReadThenWrite.debit(source, token, account, key, amount));
  }
}
