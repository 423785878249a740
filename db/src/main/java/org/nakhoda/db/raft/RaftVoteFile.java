package org.nakhoda.db.raft;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Properties;
import org.apache.ratis.protocol.RaftPeerId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file in which Ratis writes down a member's term and vote, which it leaves empty when the disk is full. A member that has
 * forgotten its vote could give it twice, so Ratis does not open it again. While its server is in memory, the term is still known.
 */
final class RaftVoteFile {
    private static final Logger LOG = LoggerFactory.getLogger(RaftVoteFile.class);

    /** Of a file system: writing to one that a file has already needs no space. */
    private static final int BLOCK = 4096;

    private final Path file;
    private final Path spare;
    private boolean settled;

    /** @param group the folder that Ratis has for the member's group */
    RaftVoteFile(Path group) {
        this.file = group.resolve("current").resolve("raft-meta");
        this.spare = group.resolve("vote.spare");
    }

    /** @throws IOException if it was lost by a member that ended before it could be made whole; says what to do */
    void require(String member) throws IOException {
        if (isLost()) {
            throw new IOException("its disk was full, and its Raft vote was not persisted in " + file
                    + ": once there is free space, run `nakhoda masters remove " + member
                    + "` on another master and `nakhoda down --purge` here, then join it again");
        }
    }

    /** Takes the space that the record may need when there is none left. */
    void reserve() {
        try {
            if (!Files.exists(spare) || Files.size(spare) < BLOCK) {
                write(new byte[0]);
            }
        } catch (IOException e) {
            LOG.warn("Failed to reserve disk space for this master's Raft vote: {}", e.toString());
        }
    }

    /**
     * Makes it whole if it is not. Whom this member voted for is not remembered, only that it has no vote left in that term.
     *
     * @param term the last one that the server was in, which writes no more
     * @throws IOException if it cannot be written; to be tried again
     */
    synchronized void settle(RaftPeerId self, long term) throws IOException {
        if (!settled && isLost()) {
            write(("term=" + term + "\nvotedFor=" + self + "\n").getBytes(StandardCharsets.UTF_8));
            Files.move(spare, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            LOG.info("Restored the Raft vote of {} for term {}", self, term);
        }
        // never again: a later server of the same member may know of a later term
        settled = true;
    }

    private boolean isLost() throws IOException {
        if (!Files.exists(file)) {
            return false;
        }
        Properties record = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            record.load(in);
        }
        return record.getProperty("term") == null;
    }

    /** To the spare file, as a whole block: empty lines mean nothing to whoever reads it. */
    private void write(byte[] text) throws IOException {
        ByteBuffer block = ByteBuffer.allocate(BLOCK).put(text);
        while (block.hasRemaining()) {
            block.put((byte) '\n');
        }
        block.flip();
        try (FileChannel channel = FileChannel.open(spare, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            while (block.hasRemaining()) {
                channel.write(block);
            }
            channel.force(true);
        }
    }
}
