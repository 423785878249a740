package org.nakhoda.it.cluster;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** A database session in another network namespace. A child process holds it, reads one statement a line and prints one result a line. */
public final class SqlSession implements AutoCloseable {
    private final Process process;
    private final Writer statements;
    private final BufferedReader results;

    SqlSession(Shell shell, String url, String user, String password) throws IOException {
        process = ClientProcess.start(shell, SqlSession.class, url, user, password);
        statements = process.outputWriter(StandardCharsets.UTF_8);
        results = process.inputReader(StandardCharsets.UTF_8);
    }

    /** @return the first column of the first row, or an empty string if there is none */
    public String query(String sql) {
        try {
            statements.write(sql + "\n");
            statements.flush();
            String result = results.readLine();
            if (result == null) {
                throw new AssertionError(sql + " failed: "
                        + new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8));
            }
            return URLDecoder.decode(result, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until a boolean SQL expression is true. */
    public void await(String condition) {
        Eventually.eventually(() -> {
            if (!query("select " + condition).equals("t")) {
                throw new AssertionError("not true: " + condition);
            }
        });
    }

    @Override
    public void close() {
        process.destroy();
    }

    /** {@code SqlSession URL USER PASSWORD}. Waits for a server that is starting, and ends at the first error. */
    public static void main(String[] arguments) throws IOException, SQLException {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (Connection connection = Eventually.eventually(() -> connect(arguments));
                Statement statement = connection.createStatement()) {
            for (String sql = input.readLine(); sql != null; sql = input.readLine()) {
                String result = statement.execute(sql) ? firstValue(statement) : "";
                System.out.println(URLEncoder.encode(result, StandardCharsets.UTF_8));
            }
        }
    }

    private static Connection connect(String[] arguments) {
        try {
            return DriverManager.getConnection(arguments[0], arguments[1], arguments[2]);
        } catch (SQLException e) {
            throw new AssertionError("cannot connect to " + arguments[0], e);
        }
    }

    private static String firstValue(Statement statement) throws SQLException {
        try (ResultSet rows = statement.getResultSet()) {
            return rows.next() && rows.getString(1) != null ? rows.getString(1) : "";
        }
    }
}
