package org.nakhoda.config.backup;

/**
 * What the history keeps beside a write: who made it, and what it is found by without reading its document.
 *
 * @param user as whom the request acted; empty if that is not known
 * @param manager the request's field manager, else the name of its client; empty if that is not known
 * @param parent stands for the object's owner, or for what an Event is about; {@link #NO_PARENT} if there is none
 * @param routine a heartbeat, which is left out where people ask what has happened
 */
public record WriteOrigin(String user, String manager, long parent, boolean routine) {
    public static final long NO_PARENT = 0;
    public static final WriteOrigin UNKNOWN = new WriteOrigin("", "", NO_PARENT, false);

    private static final int LONGEST = 1024;

    public WriteOrigin {
        user = storable(user);
        manager = storable(manager);
    }

    /** A name may come from a token with any content, and a database's text has no place for a NUL. */
    private static String storable(String name) {
        return (name.length() > LONGEST ? name.substring(0, LONGEST) : name).replace('\0', '?');
    }
}
