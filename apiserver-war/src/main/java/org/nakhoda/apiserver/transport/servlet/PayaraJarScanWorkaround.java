package org.nakhoda.apiserver.transport.servlet;

import jakarta.servlet.ServletContext;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps Payara from looking for classes among the web pages that libraries may bring along; ours bring none.
 *
 * <p>It does so for each class that is loaded, without a lock, and when the application has started it closes the libraries'
 * files. A class that another thread is loading at that moment cannot be found, and if it was needed to initialize another
 * class, that one is lost for as long as the process lives: a master that never starts.
 */
public final class PayaraJarScanWorkaround {
    private static final Logger LOG = LoggerFactory.getLogger(PayaraJarScanWorkaround.class);

    /** Where servers that descend from Tomcat keep the files of an application. */
    private static final String RESOURCES = "org.apache.catalina.resources";

    private PayaraJarScanWorkaround() {}

    /** Has to come before any thread of the application's own. Changes nothing in other servers, which do no such thing. */
    public static void forget(ServletContext context) {
        Object resources = context.getAttribute(RESOURCES);
        if (resources == null) {
            return;
        }
        try {
            Optional<Method> files = method(resources, "getDirContext");
            if (files.isPresent()) {
                Object directory = files.get().invoke(resources);
                Optional<Method> provider = method(directory, "setJarFileResourcesProvider");
                if (provider.isPresent()) {
                    provider.get().invoke(directory, new Object[] {null});
                }
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.warn(
                    "Failed to stop Payara from scanning web resources for classes, which can prevent this"
                            + " master from starting",
                    e);
        }
    }

    private static Optional<Method> method(Object of, String name) {
        return Arrays.stream(of.getClass().getMethods())
                .filter(method -> method.getName().equals(name))
                .findFirst();
    }
}
