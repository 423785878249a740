package org.nakhoda.apiserver.transport.servlet;

import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicBoolean;

/** Looks for classes while the application server closes the libraries' files, as it does when an application has started. */
@WebServlet(urlPatterns = ClassLoadingServlet.PATH, loadOnStartup = 1)
public final class ClassLoadingServlet extends HttpServlet {
    static final String PATH = "/classes";
    static final String NOTHING_WRONG = "each was looked for everywhere";

    private static final long serialVersionUID = 1L;
    private static final int CLASSES = 3_000;

    @Override
    public void init() {
        PayaraJarScanWorkaround.forget(getServletContext());
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.getWriter().print(search(getClass().getClassLoader()));
    }

    private static String search(ClassLoader loader) throws IOException {
        AtomicBoolean done = new AtomicBoolean();
        Thread closing = new Thread(() -> close(loader, done), "closing");
        closing.setDaemon(true);
        closing.start();
        try {
            for (int number = 0; number < CLASSES; number++) {
                try {
                    return "found " + Class.forName("org.nakhoda.Missing" + number, false, loader);
                } catch (ClassNotFoundException e) {
                    // as it is to be
                }
            }
            return NOTHING_WRONG;
        } catch (RuntimeException e) {
            return "broken: " + e;
        } finally {
            done.set(true);
        }
    }

    private static void close(ClassLoader loader, AtomicBoolean done) {
        try {
            Method close = loader.getClass().getMethod("closeJARs", boolean.class);
            while (!done.get()) {
                close.invoke(loader, true);
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
