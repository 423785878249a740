package org.nakhoda.db.postgres;

import java.nio.file.Path;
import java.util.Optional;
import javax.sql.DataSource;

/** A PostgreSQL that can be connected to. */
public interface DatabaseServer extends AutoCloseable {
    /** New connections each time, to wherever the server is by now. */
    DataSource dataSource();

    /** How operators know it: host, port and database, without credentials. */
    String description();

    /** Where its files are; empty if somebody else runs it. */
    default Optional<Path> directory() {
        return Optional.empty();
    }

    /** Lets go of the server; an embedded one is shut down cleanly. */
    @Override
    void close();
}
