package org.nakhoda.apiserver.deployment;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import org.nakhoda.apiserver.http.Dispatcher;
import org.nakhoda.apiserver.http.Visit;
import org.nakhoda.apiserver.start.Closing;

/**
 * The WAR's own Jersey with the JAX-RS application, out of the server's sight. Among the WAR's libraries it would be mixed up with the
 * Jersey of Payara and GlassFish; in other servers it would become the one implementation that JAX-RS keeps for all applications.
 */
public final class OwnJersey extends URLClassLoader {
    /** In the WAR. */
    public static final String FOLDER = "/WEB-INF/jersey/";

    private static final String APPLICATION = "org.nakhoda.apiserver.jaxrs.";
    private static final ClassLoader WAR = OwnJersey.class.getClassLoader();

    private OwnJersey(List<URL> libraries) {
        super("nakhoda-jersey", libraries.toArray(URL[]::new), getPlatformClassLoader());
    }

    /** @param libraries those of {@link #FOLDER}, as files */
    public static Dispatcher dispatcher(List<URL> libraries) {
        return new Apart(new OwnJersey(libraries));
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (!name.startsWith(APPLICATION)) {
            return name.startsWith("org.nakhoda.") ? WAR.loadClass(name) : super.findClass(name);
        }
        try (InputStream in = WAR.getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = in.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    /** Jersey finds its parts by the thread's class loader, and some only when it first needs them. */
    private static final class Apart implements Dispatcher {
        private final OwnJersey loader;
        private final Dispatcher jersey;

        Apart(OwnJersey loader) {
            this.loader = loader;
            ClassLoader before = enter(loader);
            try {
                this.jersey = (Dispatcher) loader.loadClass(APPLICATION + "JerseyDispatcher")
                        .getConstructor()
                        .newInstance();
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("the Jersey in " + FOLDER + " cannot be started", e);
            } finally {
                enter(before);
            }
        }

        @Override
        public void dispatch(Visit visit) {
            ClassLoader before = enter(loader);
            try {
                jersey.dispatch(visit);
            } finally {
                enter(before);
            }
        }

        private static ClassLoader enter(ClassLoader next) {
            ClassLoader before = Thread.currentThread().getContextClassLoader();
            Thread.currentThread().setContextClassLoader(next);
            return before;
        }

        @Override
        public void close() {
            Closing.all(jersey, loader);
        }
    }
}
