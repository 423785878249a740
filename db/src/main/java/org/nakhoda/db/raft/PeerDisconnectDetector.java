package org.nakhoda.db.raft;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A connection to another master's port over which nothing is ever said: the kernel of its machine ends it in the moment in which
 * the process ends. One that ends for another reason, for instance because the other side has waited long enough for a word, is
 * told apart by the port, which still takes connections, and is replaced. Of a machine that lost its power nothing is heard this
 * way. For one thread.
 */
final class PeerDisconnectDetector implements AutoCloseable {
    private static final int CONNECT_LIMIT_MILLIS = 50;

    /** Between two connections: a process that is ending lets go of them and of its port one after the other. */
    private static final int PAUSE_MILLIS = 3;

    private Optional<String> end = Optional.empty();

    /** Null if there is no connection. */
    private Socket wire;

    private enum Port {
        OPEN,
        CLOSED,
        SILENT
    }

    /**
     * Waits.
     *
     * @param other where the process listens that is of interest, as {@code host:port}; empty for none
     * @return whether it ended meanwhile; false as soon as the time is up
     */
    boolean trippedWithin(long millis, Optional<String> other) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        if (!other.equals(end)) {
            close();
            end = other;
        }
        if (wire == null && end.isPresent()) {
            stretch(end.get());
        }
        while (wire != null) {
            if (holdsUntil(deadline)) {
                return false;
            }
            closeWire();
            Thread.sleep(PAUSE_MILLIS);
            if (stretch(end.get()) == Port.CLOSED) {
                return true;
            }
        }
        TimeUnit.NANOSECONDS.sleep(deadline - System.nanoTime());
        return false;
    }

    private boolean holdsUntil(long deadline) {
        try {
            while (true) {
                long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
                if (left <= 0) {
                    return true;
                }
                wire.setSoTimeout(Math.toIntExact(left));
                if (wire.getInputStream().read() < 0) {
                    return false;
                }
                // whatever it has to say is not for us
            }
        } catch (SocketTimeoutException e) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private Port stretch(String address) {
        Socket socket = new Socket();
        Port found = connect(socket, address);
        if (found == Port.OPEN) {
            wire = socket;
        } else {
            closeQuietly(socket);
        }
        return found;
    }

    /** Whether the machine says that nobody listens there; silence says nothing. */
    static boolean refuses(String address) {
        Socket socket = new Socket();
        try {
            return connect(socket, address) == Port.CLOSED;
        } finally {
            closeQuietly(socket);
        }
    }

    private static Port connect(Socket socket, String address) {
        try {
            socket.connect(resolve(address), CONNECT_LIMIT_MILLIS);
            return Port.OPEN;
        } catch (ConnectException e) {
            return Port.CLOSED;
        } catch (IOException e) {
            return Port.SILENT;
        }
    }

    /** A host with colons stands in brackets. */
    private static InetSocketAddress resolve(String address) {
        int colon = address.lastIndexOf(':');
        String host = address.substring(0, colon).replace("[", "").replace("]", "");
        return new InetSocketAddress(host, Integer.parseInt(address.substring(colon + 1)));
    }

    private void closeWire() {
        if (wire != null) {
            closeQuietly(wire);
            wire = null;
        }
    }

    private static void closeQuietly(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // nothing was said over it
        }
    }

    @Override
    public void close() {
        closeWire();
        end = Optional.empty();
    }
}
