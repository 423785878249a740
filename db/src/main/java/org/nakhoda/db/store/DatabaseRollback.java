package org.nakhoda.db.store;

import org.nakhoda.api.meta.Revision;

/**
 * The database lacked changes that had been acknowledged, as after a failover to an asynchronous standby.
 *
 * @param replayed how many changes were written again from memory
 * @param lost whether acknowledged changes are permanently lost
 * @param message for the log and an Event
 */
public record DatabaseRollback(int replayed, boolean lost, String message) {

    /** The master that had acknowledged the changes wrote all of them again. */
    public static DatabaseRollback repaired(Revision stored, Revision acknowledged, int replayed) {
        return new DatabaseRollback(
                replayed,
                false,
                wentBack(stored, acknowledged) + " The " + replayed
                        + " missing changes were written again from memory, and nothing is lost.");
    }

    /** A new leader wrote again what it had received. It cannot know whether its predecessor had acknowledged more. */
    public static DatabaseRollback repairedBySuccessor(Revision stored, Revision acknowledged, int replayed) {
        return new DatabaseRollback(
                replayed,
                false,
                wentBack(stored, acknowledged) + " The new leader wrote the " + replayed
                        + " missing changes again from memory. Changes that the previous leader acknowledged after revision "
                        + acknowledged + ", if any, are lost.");
    }

    public static DatabaseRollback beyondMemory(Revision stored, Revision acknowledged) {
        return new DatabaseRollback(
                0,
                true,
                wentBack(stored, acknowledged) + " The changes in between are lost. The cluster continues with the"
                        + " database's state: apply recent changes again.");
    }

    /** @param master whose memory held the changes */
    public static DatabaseRollback diverged(String master, Revision acknowledged) {
        return new DatabaseRollback(
                0,
                true,
                "The database does not hold the history that " + master + " had in memory up to revision "
                        + acknowledged + ", so acknowledged changes are lost. The cluster continues with the"
                        + " database's state: apply recent changes again.");
    }

    private static String wentBack(Revision stored, Revision acknowledged) {
        return "The database went back from revision " + acknowledged + " to " + stored + ".";
    }

    /** The reason of its Event. */
    public String reason() {
        return lost ? "DatabaseLostWrites" : "DatabaseRolledBack";
    }
}
