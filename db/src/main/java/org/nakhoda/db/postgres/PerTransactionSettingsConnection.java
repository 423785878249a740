package org.nakhoda.db.postgres;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;

/**
 * A connection that sets the {@link SessionSettings} at the start of every transaction. A pooler in transaction mode gives each
 * transaction another session, where a session parameter would be missing for the store and left behind for other clients.
 *
 * <p>With auto-commit the settings are sent in front of the statement, as one implicit transaction in one round trip, so a leader
 * that freezes still holds no lock. Batches are supported in explicit transactions only. For one thread at a time.
 */
final class PerTransactionSettingsConnection implements InvocationHandler {
    private final Connection connection;

    private String settings = "select set_config('statement_timeout', '0', true), set_config('synchronous_commit',"
            + " coalesce(nullif(current_setting('synchronous_commit'), 'off'), 'on'), true)";

    /** Whether the explicit transaction that is under way has the settings. */
    private boolean applied;

    private PerTransactionSettingsConnection(Connection connection) {
        this.connection = connection;
    }

    static Connection around(Connection connection) {
        return (Connection) proxy(Connection.class, new PerTransactionSettingsConnection(connection));
    }

    /** @return false if the connection is not one of these */
    static boolean addTo(Connection connection, String parameter, String value) {
        if (Proxy.isProxyClass(connection.getClass())
                && Proxy.getInvocationHandler(connection) instanceof PerTransactionSettingsConnection handler) {
            handler.settings += ", set_config(" + PostgresSettings.quote(parameter) + ", "
                    + PostgresSettings.quote(value) + ", true)";
            return true;
        }
        return false;
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        switch (method.getName()) {
            case "createStatement" -> {
                return statement(method, arguments, false);
            }
            case "prepareStatement" -> {
                boolean prefixed = connection.getAutoCommit();
                return statement(method, prefixed ? withSettings(arguments) : arguments, prefixed);
            }
            case "commit", "rollback", "setAutoCommit" -> applied = false;
            default -> {}
        }
        return call(proxy, connection, method, arguments);
    }

    /** @param prefixed whether it is prepared with the settings in front */
    private Object statement(Method factory, Object[] factoryArguments, boolean prefixed) throws Throwable {
        Statement statement = (Statement) call(null, connection, factory, factoryArguments);
        return proxy(factory.getReturnType(), (proxy, method, arguments) -> {
            if (!method.getName().startsWith("execute")) {
                return call(proxy, statement, method, arguments);
            }
            if (!prefixed && !connection.getAutoCommit()) {
                applyToTransaction();
                return call(proxy, statement, method, arguments);
            }
            if (method.getName().endsWith("Batch") || (!prefixed && arguments == null)) {
                throw new SQLException("behind a connection pooler this statement needs an explicit transaction");
            }
            Method execute = method.getDeclaringClass().getMethod("execute", method.getParameterTypes());
            call(proxy, statement, execute, prefixed ? arguments : withSettings(arguments));
            return resultAfterSettings(statement, method);
        });
    }

    private void applyToTransaction() throws SQLException {
        if (!applied) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(settings);
            }
            applied = true;
        }
    }

    /** @param arguments of which the first is SQL */
    private Object[] withSettings(Object[] arguments) {
        Object[] changed = Arrays.copyOf(arguments, arguments.length);
        changed[0] = settings + "; " + arguments[0];
        return changed;
    }

    private static Object resultAfterSettings(Statement statement, Method called) throws SQLException {
        boolean rows = statement.getMoreResults();
        return switch (called.getName()) {
            case "executeQuery" -> statement.getResultSet();
            case "executeUpdate" -> statement.getUpdateCount();
            case "executeLargeUpdate" -> statement.getLargeUpdateCount();
            default -> rows;
        };
    }

    private static Object proxy(Class<?> type, InvocationHandler handler) {
        return Proxy.newProxyInstance(
                PerTransactionSettingsConnection.class.getClassLoader(), new Class<?>[] {type}, handler);
    }

    private static Object call(Object proxy, Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.getName().equals("equals")
                    ? Boolean.valueOf(proxy == arguments[0])
                    : method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
