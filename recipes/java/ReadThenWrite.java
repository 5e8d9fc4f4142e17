// One try at a debit that counts once for each key. Needs Java 17.
// Call it through Retry.java and outside any transaction, as Payments.java does.
// Returns DONE with "paid" or "insufficient", REJECTED if this try took no
// money, or UNKNOWN if it may have. The DataSource's URL needs timeouts:
//   jdbc:mysql://127.0.0.1:3306/bank?socketTimeout=20000
//       &sessionVariables=wait_timeout=30
//   jdbc:postgresql://127.0.0.1:5432/bank?socketTimeout=20
//       &options=-c%20idle_in_transaction_session_timeout=30s
// The 30 seconds free the row if we're paused while we lock it. In MySQL, they
// end any idle connection, also during step 2, so give this its own DataSource.
// PgBouncer refuses `options`: there, set that timeout with ALTER ROLE instead.
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.Set;
import java.util.logging.Logger;
import javax.sql.DataSource;

public final class ReadThenWrite {
  public enum Status { DONE, REJECTED, UNKNOWN }

  public record Outcome(Status status, String result) {}

  private record Row(BigDecimal balance, long fence) {}

  public static Outcome debit(
      DataSource source, long token, long account, String key, long amount)
      throws SQLException {
    if (key.isEmpty() || key.getBytes(StandardCharsets.UTF_8).length > 200) {
      throw new IllegalArgumentException("the key must have 1 to 200 bytes");
    }
    if (amount <= 0) {
      throw new IllegalArgumentException("the amount must be positive");
    }

    try (Connection db = source.getConnection()) {
      // 1. Raise the fence. This commits, and shuts out older tries.
      db.setAutoCommit(true);
      boolean raised = update(db,
          "UPDATE account SET fence = ? WHERE id = ? AND fence < ?",
          token, account, token) == 1;

      // 2. Read from the primary, and do your work. Write nothing yet.
      Row old = read(db,
          "SELECT balance, fence FROM account WHERE id = ?", account);
      if (!raised) return new Outcome(Status.REJECTED, null);
      BigDecimal balance = old.balance();
      String result = "insufficient";
      if (balance.compareTo(BigDecimal.valueOf(amount)) >= 0) {
        balance = balance.subtract(BigDecimal.valueOf(amount));
        result = "paid";
      }

      // 3. Lock the row. Check the key, the fence and the balance.
      db.setAutoCommit(false);
      try {
        Row current = read(db,
            "SELECT balance, fence FROM account WHERE id = ? FOR UPDATE",
            account);
        String recorded = lookUp(db, key, account, amount);
        if (recorded != null) return new Outcome(Status.DONE, recorded);
        if (current.fence() != token) return new Outcome(Status.REJECTED, null);
        if (current.balance().compareTo(old.balance()) != 0) {
          return new Outcome(Status.REJECTED, null); // step 2 read stale data
        }
        update(db, "UPDATE account SET balance = ? WHERE id = ?",
            balance, account);
        update(db, "INSERT INTO request (request_key, account, amount, result)"
            + " VALUES (?, ?, ?, ?)", key, account, amount, result);
        db.commit();
        return new Outcome(Status.DONE, result);
      } finally {
        try {
          db.rollback(); // does nothing after a commit
          db.setAutoCommit(true);
        } catch (SQLException lostConnection) {
          // The server rolls back by itself.
        }
      }
    } catch (SQLException error) {
      if (!isTransient(error)) throw error;
      Logger.getLogger("fence").warning("token " + token + ": " + error);
      return new Outcome(Status.UNKNOWN, null);
    }
  }

  private static String lookUp(
      Connection db, String key, long account, long amount)
      throws SQLException {
    try (PreparedStatement query = db.prepareStatement(
        "SELECT account, amount, result FROM request WHERE request_key = ?")) {
      query.setString(1, key);
      ResultSet row = query.executeQuery();
      if (!row.next()) return null;
      if (row.getLong(1) != account || row.getLong(2) != amount) {
        throw new IllegalArgumentException(key + " is another request's key");
      }
      return row.getString(3);
    }
  }

  // getLong would drop the cents of a DECIMAL column.
  private static Row read(Connection db, String sql, long account)
      throws SQLException {
    try (PreparedStatement query = db.prepareStatement(sql)) {
      query.setLong(1, account);
      ResultSet row = query.executeQuery();
      if (row.next()) return new Row(row.getBigDecimal(1), row.getLong(2));
      throw new IllegalArgumentException("there's no account " + account);
    }
  }

  private static int update(Connection db, String sql, Object... values)
      throws SQLException {
    try (PreparedStatement statement = db.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      return statement.executeUpdate();
    }
  }

  // A lost connection, a timeout, or a conflict with another transaction.
  // Not SQLTransientException: a driver may throw that for any error.
  private static boolean isTransient(SQLException error) {
    String state = String.valueOf(error.getSQLState());
    return error instanceof SQLTimeoutException
        || state.matches("(08|40|57|70)...|25P03|55P03")
        || Set.of(1020, 1205, 4031).contains(error.getErrorCode()); // MySQL
  }
}
