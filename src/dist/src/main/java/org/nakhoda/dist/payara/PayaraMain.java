package org.nakhoda.dist.payara;

import java.lang.reflect.Field;
import java.util.stream.Stream;

/**
 * The main class of a master's process: Payara Micro's own, after one change that it has no setting for. Payara is on the class
 * path of that process alone, and so it is called by reflection.
 */
public final class PayaraMain {
    private PayaraMain() {}

    public static void main(String[] arguments) throws ReflectiveOperationException {
        keepScanToBeans();
        Class.forName("fish.payara.micro.impl.PayaraMicroImpl")
                .getMethod("main", String[].class)
                .invoke(null, (Object) arguments);
    }

    /**
     * Looking for annotations, the server follows the types that a bean names, and theirs, through its whole class path, except below
     * some prefixes. Ours lead to thousands of classes without any such annotation, which took a quarter of a start.
     */
    private static void keepScanToBeans() throws ReflectiveOperationException {
        Field passedOver = Class.forName("com.sun.enterprise.v3.server.ClassloaderResourceLocatorAdapter")
                .getDeclaredField("BLACKLIST");
        passedOver.setAccessible(true);
        passedOver.set(
                null,
                Stream.concat(Stream.of((String[]) passedOver.get(null)), Stream.of("org/nakhoda/"))
                        .toArray(String[]::new));
    }
}
