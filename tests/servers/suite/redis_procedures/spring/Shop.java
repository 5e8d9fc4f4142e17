// Calls both Spring services inside a transaction, and then outside one.
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import org.springframework.aop.framework.ReflectiveMethodInvocation;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.DefaultTransactionDefinition;

public final class Shop {
  private static PlatformTransactionManager manager;

  public static void main(String[] arguments) throws Throwable {
    var source = new DriverManagerDataSource(arguments[0], "postgres", "");
    manager = new DataSourceTransactionManager(source);
    var payments = new Payments(source, null);
    var balances = new Balances(source, null);

    callInTransaction(balances, "set", 7L, (LongSupplier) () -> 1);
    callInTransaction(payments, "debit", 7L, "order-1", 1L);

    System.out.println(call(balances, "set", 7L, (LongSupplier) () -> 250));
    var paid = (ReadThenWrite.Outcome) call(payments, "debit", 7L, "order-1", 10L);
    System.out.println(paid.result());
  }

  // Calls a method as a bean's proxy does, so that its annotation counts.
  // Debian's Spring can't make the proxy itself on Java 17.
  private static Object call(Object service, String name, Object... arguments) throws Throwable {
    Class<?> type = service.getClass();
    Method method =
        Arrays.stream(type.getMethods()).filter(m -> m.getName().equals(name)).findAny().get();
    var interceptor = new TransactionInterceptor(manager, new AnnotationTransactionAttributeSource());
    return new ReflectiveMethodInvocation(null, service, method, arguments, type, List.of(interceptor)) {}
        .proceed();
  }

  private static void callInTransaction(Object service, String name, Object... arguments)
      throws Throwable {
    var transaction = manager.getTransaction(new DefaultTransactionDefinition());
    try {
      System.out.println(call(service, name, arguments));
    } catch (IllegalTransactionStateException refused) {
      System.out.println("refused");
    } finally {
      manager.rollback(transaction);
    }
  }
}
