package org.nakhoda.db.ha;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;

/**
 * The folder {@code DATA/masters} of a master that is, or will be, one of several. Without it a master is alone.
 *
 * @param directory with {@code group.properties}; also Raft's log and the promise
 */
public record MasterGroupDirectory(Path directory) {
    private static final String GROUP = "group";
    private static final String FOUNDER = "founder";
    private static final String SURVIVOR = "survivor";

    public static MasterGroupDirectory in(Path dataDir) {
        return new MasterGroupDirectory(dataDir.resolve("masters"));
    }

    private Path properties() {
        return directory.resolve("group.properties");
    }

    public Path raft() {
        return directory.resolve("raft");
    }

    /** The group that this master belongs to; empty if it is alone. */
    public Optional<UUID> group() throws IOException {
        return Files.exists(properties()) ? Optional.of(UUID.fromString(read().getProperty(GROUP))) : Optional.empty();
    }

    /** Whether this master was there first: it forms the group, where others wait to be let in. */
    public boolean founder() throws IOException {
        return Boolean.parseBoolean(read().getProperty(FOUNDER, "false"));
    }

    /**
     * Whether this master goes on alone after the others of its group were lost, and has not yet led since: they may have acknowledged
     * writes that are not here. The launcher says so, on an administrator's order.
     */
    public boolean survivor() throws IOException {
        return Boolean.parseBoolean(read().getProperty(SURVIVOR, "false"));
    }

    /** It has led, and all that follows from that has been done. */
    public void survived() throws IOException {
        Properties properties = read();
        properties.remove(SURVIVOR);
        write(properties);
    }

    /** Makes this master the first of a new group. */
    public UUID found() throws IOException {
        UUID group = UUID.randomUUID();
        Properties properties = new Properties();
        properties.setProperty(GROUP, group.toString());
        properties.setProperty(FOUNDER, "true");
        Files.createDirectories(directory);
        write(properties);
        return group;
    }

    private void write(Properties properties) throws IOException {
        Path incoming = directory.resolve("group.new");
        try (Writer out = Files.newBufferedWriter(incoming)) {
            properties.store(out, "The Raft group to which this master belongs.");
        }
        Files.move(incoming, properties(), StandardCopyOption.ATOMIC_MOVE);
    }

    private Properties read() throws IOException {
        Properties properties = new Properties();
        try (Reader in = Files.newBufferedReader(properties())) {
            properties.load(in);
        }
        return properties;
    }
}
