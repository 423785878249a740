package org.nakhoda.apiserver.transport.netty;

import io.netty.util.internal.PlatformDependent;

/** For these events Netty adds a listener to the JDK's flight recorder, which keeps an undeployed WAR's classes in memory. */
public final class NettyFlightRecorderEvents {
    private static final String PROPERTY = "io.netty.jfr.enabled";

    private NettyFlightRecorderEvents() {}

    /** Before Netty is first used, and unless the property is set. Netty reads it once, so it is not left for other applications to see. */
    public static void disable() {
        if (System.getProperty(PROPERTY) == null) {
            System.setProperty(PROPERTY, "false");
            try {
                var unused = PlatformDependent.isJfrEnabled();
            } finally {
                System.clearProperty(PROPERTY);
            }
        }
    }
}
