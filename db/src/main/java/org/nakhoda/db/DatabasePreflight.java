package org.nakhoda.db;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Optional;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.db.postgres.DatabaseServer;
import org.nakhoda.db.store.StoreException;

/**
 * A separate process that checks whether an external database can hold a cluster, before a master starts on it. URL, user and password are
 * the lines of its standard input. It prints what is wrong, and nothing where all is well or a little time will do: a database that is just
 * starting is waited for by the master.
 */
public final class DatabasePreflight {
    /** PostgreSQL's cannot_connect_now: it starts, or recovers. */
    private static final String STARTING = "57P03";

    private DatabasePreflight() {}

    public static void main(String[] arguments) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        Optional<String> fault = fault(new Settings.Database(line(in), line(in), line(in)));
        new PrintStream(System.out, true, StandardCharsets.UTF_8).print(fault.orElse(""));
    }

    private static String line(BufferedReader in) throws IOException {
        String line = in.readLine();
        return line == null ? "" : line;
    }

    static Optional<String> fault(Settings.Database database) {
        try (DatabaseServer server = ClusterStoreFactory.external(database, StoreOptions.defaults())) {
            return Optional.empty();
        } catch (StoreException e) {
            boolean starting = e.getCause() instanceof SQLException refused && STARTING.equals(refused.getSQLState());
            return starting ? Optional.empty() : Optional.of(e.getMessage());
        }
    }
}
