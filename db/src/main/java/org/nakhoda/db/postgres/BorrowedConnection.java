package org.nakhoda.db.postgres;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A pool's connection while the store has it. The store takes each connection for a new one and leaves it as it likes; so this one is
 * made like a new one, and given back as it came. Each is examined, for a pool's settings can change while it is in use.
 */
final class BorrowedConnection implements InvocationHandler {
    private static final Logger LOG = LoggerFactory.getLogger(BorrowedConnection.class);

    /** Of Java's own classes: a pool may keep it for longer than this application lives. */
    private static final Executor TIMEOUTS = ForkJoinPool.commonPool();

    private static final String SESSION =
            "select current_setting('statement_timeout'), current_setting('synchronous_commit'), current_setting('lock_timeout')";
    private static final String CUT_OFF =
            ", and PostgreSQL reports a cancelled commit as successful even if it was not replicated; ";

    private final Connection connection;
    private final boolean autoCommit;
    private final int isolation;
    private final int networkTimeout;
    private String lockTimeout;

    /** The pool works, and its connections would break a promise. */
    static final class Refused extends SQLException {
        private static final long serialVersionUID = 1;

        Refused(String reason) {
            super(reason);
        }
    }

    private BorrowedConnection(Connection connection, Duration socketTimeout) throws SQLException {
        this.connection = connection;
        this.networkTimeout = connection.getNetworkTimeout();
        connection.setNetworkTimeout(TIMEOUTS, Math.toIntExact(socketTimeout.toMillis()));
        this.autoCommit = connection.getAutoCommit();
        connection.setAutoCommit(true);
        this.isolation = connection.getTransactionIsolation();
    }

    /** Gives the connection back if it is of no use. */
    static Connection of(Connection pooled, Duration socketTimeout) throws SQLException {
        BorrowedConnection loan = null;
        try {
            String product = pooled.getMetaData().getDatabaseProductName();
            if (!product.equals("PostgreSQL")) {
                throw new Refused("its database is " + product + "; use PostgreSQL 15 or later");
            }
            if (pooled.isReadOnly()) {
                throw new Refused("its connections are read-only; use a writable data source");
            }
            loan = new BorrowedConnection(pooled, socketTimeout);
            loan.examine();
            pooled.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            return (Connection) Proxy.newProxyInstance(
                    BorrowedConnection.class.getClassLoader(), new Class<?>[] {Connection.class}, loan);
        } catch (SQLException | RuntimeException e) {
            if (loan != null) {
                loan.restore();
            }
            pooled.close();
            throw e;
        }
    }

    private void examine() throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(SESSION);
                ResultSet session = statement.executeQuery()) {
            session.next();
            lockTimeout = session.getString(3);
            // some pools set it only when a statement is executed
            if (statement.getQueryTimeout() > 0) {
                throw new Refused("it cancels statements after " + statement.getQueryTimeout() + " s" + CUT_OFF
                        + "remove the pool's query or statement timeout");
            }
            if (!session.getString(1).equals("0")) {
                throw new Refused(
                        "its sessions have a statement_timeout of " + session.getString(1) + CUT_OFF + "set it to 0");
            }
            if (session.getString(2).equals("off")) {
                throw new Refused("its sessions have synchronous_commit off, so a crash can lose acknowledged"
                        + " writes; set it to on");
            }
        }
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("close")) {
            restore();
        }
        try {
            return method.getName().equals("equals")
                    ? Boolean.valueOf(proxy == arguments[0])
                    : method.invoke(connection, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private void restore() {
        try {
            if (!connection.getAutoCommit()) {
                connection.rollback();
                connection.setAutoCommit(true);
            }
            connection.setReadOnly(false);
            try (PreparedStatement statement =
                    connection.prepareStatement("select set_config('lock_timeout', ?, false)")) {
                statement.setString(1, lockTimeout);
                statement.execute();
            }
            connection.setTransactionIsolation(isolation);
            connection.setAutoCommit(autoCommit);
            connection.setNetworkTimeout(TIMEOUTS, networkTimeout);
        } catch (SQLException e) {
            LOG.debug("Returning a broken connection to its pool", e);
        }
    }
}
