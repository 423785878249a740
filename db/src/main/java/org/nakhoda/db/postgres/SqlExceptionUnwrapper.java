package org.nakhoda.db.postgres;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.UndeclaredThrowableException;
import java.sql.Connection;

/**
 * A pool's connection that fails as its driver does. Payara's wrap every SQLException in an unchecked one, by which a connection that
 * broke would look like a fault of the program.
 */
record SqlExceptionUnwrapper(Connection pooled) implements InvocationHandler {
    static Connection of(Connection pooled) {
        return (Connection) Proxy.newProxyInstance(
                SqlExceptionUnwrapper.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                new SqlExceptionUnwrapper(pooled));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(pooled, arguments);
        } catch (InvocationTargetException e) {
            Throwable fault = e;
            while ((fault instanceof InvocationTargetException || fault instanceof UndeclaredThrowableException)
                    && fault.getCause() != null) {
                fault = fault.getCause();
            }
            throw fault;
        }
    }
}
