package org.nakhoda.db.schema;

import java.sql.SQLException;
import java.util.Set;
import java.util.stream.Collectors;

/** Database errors as an operator should read them. */
public final class DatabaseErrors {
    /** duplicate_prepared_statement and invalid_sql_statement_name. */
    private static final Set<String> PREPARED_STATEMENT_STATES = Set.of("42P05", "26000");

    private DatabaseErrors() {}

    /** The message of the driver or the server, on one line, without what Hibernate or Flyway have wrapped around it. */
    public static String describe(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException e) {
                return oneLine(e)
                        + (lostPreparedStatement(e)
                                ? " (a connection pooler such as PgBouncer does not keep prepared statements: remove"
                                        + " prepareThreshold from database-url, or set it to 0)"
                                : "");
            }
        }
        return oneLine(failure);
    }

    /** Whether the server's session has other prepared statements than the driver believes, as behind a connection pooler. */
    public static boolean lostPreparedStatement(SQLException e) {
        return PREPARED_STATEMENT_STATES.contains(String.valueOf(e.getSQLState()));
    }

    private static String oneLine(Throwable failure) {
        return String.valueOf(failure.getMessage()).lines().map(String::strip).collect(Collectors.joining(" "));
    }
}
