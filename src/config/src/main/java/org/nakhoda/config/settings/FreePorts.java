package org.nakhoda.config.settings;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * TCP ports for servers that start a while later. None is told twice by a process, and all are below those that Linux takes
 * by itself for port 0 and for outgoing connections: one of these may be taken again by the time it is needed, and who
 * connects to one where nobody listens can reach itself and thereby keep the server out.
 */
public final class FreePorts {
    private static final int FIRST = 11_000;
    private static final int END = 30_000;
    private static final int COUNT = END - FIRST;
    private static final AtomicInteger NEXT =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(COUNT));

    private FreePorts() {}

    /**
     * A port of an address of this machine, where nobody listens now.
     *
     * @throws UncheckedIOException if there is none, or the address is not this machine's
     */
    public static int on(String address) {
        BindException taken = null;
        for (int tries = 0; tries < COUNT; tries++) {
            int port = FIRST + Math.floorMod(NEXT.getAndIncrement(), COUNT);
            try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getByName(address))) {
                return probe.getLocalPort();
            } catch (BindException e) {
                taken = e;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        throw new UncheckedIOException("no free port on " + address + " from " + FIRST + " upwards", taken);
    }
}
