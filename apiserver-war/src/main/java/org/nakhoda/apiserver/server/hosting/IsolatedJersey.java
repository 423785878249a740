package org.nakhoda.apiserver.server.hosting;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.function.Supplier;
import org.nakhoda.apiserver.request.ApiRouter;
import org.nakhoda.apiserver.routing.FilterServices;
import org.nakhoda.apiserver.routing.JaxRsRuntime;
import org.nakhoda.apiserver.routing.ResourceServices;
import org.nakhoda.apiserver.server.ShutdownSequence;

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
    public static JaxRsRuntime runtime(List<URL> libraries) {
        return new IsolatedRuntime(new IsolatedJersey(libraries));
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

    /** Jersey finds its components through the context class loader while it starts. Requests run with the WAR's. */
    private static final class IsolatedRuntime implements JaxRsRuntime {
        private final IsolatedJersey loader;
        private final JaxRsRuntime jersey;

        IsolatedRuntime(IsolatedJersey loader) {
            this.loader = loader;
            this.jersey = isolated(() -> {
                try {
                    return (JaxRsRuntime) loader.loadClass(APPLICATION + "JerseyRuntime")
                            .getConstructor()
                            .newInstance();
                } catch (ReflectiveOperationException e) {
                    throw new IllegalStateException("cannot start the Jersey in " + FOLDER, e);
                }
            });
        }

        @Override
        public ApiRouter deploy(ResourceServices endpoints, FilterServices services) {
            return isolated(() -> jersey.deploy(endpoints, services));
        }

        private <T> T isolated(Supplier<T> work) {
            Thread thread = Thread.currentThread();
            ClassLoader before = thread.getContextClassLoader();
            thread.setContextClassLoader(loader);
            try {
                return work.get();
            } finally {
                thread.setContextClassLoader(before);
            }
        }

        @Override
        public void close() {
            ShutdownSequence.all(jersey, loader);
        }
    }
}
