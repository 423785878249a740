package org.nakhoda.db.postgres;

import java.nio.file.Path;
import java.util.Optional;
import javax.sql.DataSource;

/** A server that can be exchanged for another one over the same data, while who uses it goes on with the same object. */
public final class ReplaceableDatabaseServer implements DatabaseServer {
    private final DataSource dataSource =
            new ConnectionSource(() -> this.current.dataSource().getConnection());
    private volatile DatabaseServer current;

    public ReplaceableDatabaseServer(DatabaseServer first) {
        this.current = first;
    }

    /** From now on connections go to another server; the one before is the caller's to close. */
    public void switchTo(DatabaseServer other) {
        current = other;
    }

    @Override
    public DataSource dataSource() {
        return dataSource;
    }

    @Override
    public Optional<Path> directory() {
        return current.directory();
    }

    @Override
    public String description() {
        return current.description();
    }

    @Override
    public void close() {
        current.close();
    }
}
