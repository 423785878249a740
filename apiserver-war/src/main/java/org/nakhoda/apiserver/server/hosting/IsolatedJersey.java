package org.nakhoda.apiserver.server.hosting;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import org.nakhoda.apiserver.server.ShutdownSequence;
import org.nakhoda.apiserver.transport.http.JaxRsDispatcher;
import org.nakhoda.apiserver.transport.http.RequestInvocation;

/**
 * The WAR's own Jersey with the JAX-RS application, in a class loader that the server does not see. Among the WAR's libraries it would be
 * mixed up with the Jersey of Payara and GlassFish; in other servers it would become the one implementation that JAX-RS keeps for all
 * applications.
 */
public final class IsolatedJersey extends URLClassLoader {
    /** In the WAR. */
    public static final String FOLDER = "/WEB-INF/jersey/";

    private static final String APPLICATION = "org.nakhoda.apiserver.jaxrs.";
    private static final ClassLoader WAR = IsolatedJersey.class.getClassLoader();

    private IsolatedJersey(List<URL> libraries) {
        super("nakhoda-jersey", libraries.toArray(URL[]::new), getPlatformClassLoader());
    }

    /** @param libraries those of {@link #FOLDER}, as files */
    public static JaxRsDispatcher dispatcher(List<URL> libraries) {
        return new Apart(new IsolatedJersey(libraries));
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
    private static final class Apart implements JaxRsDispatcher {
        private final IsolatedJersey loader;
        private final JaxRsDispatcher jersey;

        Apart(IsolatedJersey loader) {
            this.loader = loader;
            ClassLoader before = enter(loader);
            try {
                this.jersey = (JaxRsDispatcher) loader.loadClass(APPLICATION + "JerseyDispatcher")
                        .getConstructor()
                        .newInstance();
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("the Jersey in " + FOLDER + " cannot be started", e);
            } finally {
                enter(before);
            }
        }

        @Override
        public void dispatch(RequestInvocation visit) {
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
            ShutdownSequence.all(jersey, loader);
        }
    }
}
