// Tries a request until it's done: a new token, the same key, a new read.
// Returns DONE with its result, or UNKNOWN after the last try.
// After UNKNOWN, an exception or a crash, the request may have counted.
// Don't report it as failed: call again later, with the same key.
import java.sql.SQLException;
import java.util.logging.Logger;

public final class Retry {
  private static final int TRIES = 8;
  private static final Logger LOG = Logger.getLogger("fence");

  public interface Acquire {
    // Returns a new token, or null if the lock stays taken.
    Long call() throws Exception;
  }

  public interface Release {
    void call(long token) throws Exception;
  }

  public interface Attempt {
    ReadThenWrite.Outcome call(long token) throws SQLException;
  }

  public static ReadThenWrite.Outcome run(
      Acquire acquire, Release release, Attempt attempt)
      throws SQLException, InterruptedException {
    for (int earlierTries = 0; earlierTries < TRIES; earlierTries++) {
      Thread.sleep((long) (Math.random() * 200 * earlierTries));
      Long token = null;
      try {
        token = acquire.call();
        if (token == null) LOG.warning("the lock is still taken");
      } catch (InterruptedException interrupted) {
        throw interrupted;
      } catch (Exception error) {
        LOG.warning("couldn't take the lock: " + error);
      }
      if (token == null) continue;

      try {
        ReadThenWrite.Outcome outcome = attempt.call(token);
        if (outcome.status() == ReadThenWrite.Status.DONE) return outcome;
        LOG.warning("token " + token + ": " + outcome.status());
      } finally {
        try {
          release.call(token);
        } catch (Exception error) {
          LOG.warning("couldn't release the lock, so it will expire: " + error);
        }
      }
    }

    // Even if every try was rejected, an earlier call may have counted.
    return new ReadThenWrite.Outcome(ReadThenWrite.Status.UNKNOWN, null);
  }
}
