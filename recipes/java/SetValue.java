// Sets a value that doesn't depend on the old one, once for each token.
// Take the lock, work out the value, and call this outside any transaction,
// as Balances.java does.
// Returns DONE, REJECTED (stop), or UNKNOWN (it may be written, even later).
// With a new token, work out the value again: the old one is stale.
// The DataSource's URL needs a timeout:
//   jdbc:mysql://127.0.0.1:3306/bank?socketTimeout=20000
//   jdbc:postgresql://127.0.0.1:5432/bank?socketTimeout=20
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.Set;
import java.util.logging.Logger;
import javax.sql.DataSource;

public final class SetValue {
  public enum Status { DONE, REJECTED, UNKNOWN }

  public static Status set(
      DataSource source, long token, long account, long balance)
      throws SQLException {
    try (Connection db = source.getConnection();
        PreparedStatement write = db.prepareStatement(
            "UPDATE account SET balance = ?, fence = ?"
                + " WHERE id = ? AND fence < ?");
        PreparedStatement find = db.prepareStatement(
            "SELECT 1 FROM account WHERE id = ?")) {
      db.setAutoCommit(true); // so that a pause can't keep the row locked
      write.setLong(1, balance);
      write.setLong(2, token);
      write.setLong(3, account);
      write.setLong(4, token);
      if (write.executeUpdate() == 1) return Status.DONE;

      find.setLong(1, account);
      try (ResultSet row = find.executeQuery()) {
        if (row.next()) return Status.REJECTED;
      }
      throw new IllegalArgumentException("there's no account " + account);
    } catch (SQLException error) {
      if (!isTransient(error)) throw error;
      Logger.getLogger("fence").warning("token " + token + ": " + error);
      return Status.UNKNOWN;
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
