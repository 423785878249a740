package org.nakhoda.apiserver.transport.servlet;

import jakarta.inject.Inject;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.apiserver.server.hosting.IsolatedJersey;

/** Starts the master as soon as the container has this application's classes, and stops it before they go. */
public class MasterListener implements ServletContextListener {
    @Inject
    private MasterBean bean;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        PayaraJarScanWorkaround.forget(event.getServletContext());
        bean.start(() -> asFiles(event.getServletContext(), IsolatedJersey.FOLDER));
    }

    @Override
    public void contextDestroyed(ServletContextEvent event) {
        bean.stop();
    }

    /** Not every server unpacks a WAR. */
    private static List<URL> asFiles(ServletContext context, String folder) {
        Path scratch = ((File) context.getAttribute(ServletContext.TEMPDIR)).toPath();
        List<URL> files = new ArrayList<>();
        for (String name : context.getResourcePaths(folder)) {
            try (InputStream in = context.getResourceAsStream(name)) {
                Path file =
                        Files.createDirectories(scratch).resolve(Path.of(name).getFileName());
                Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
                files.add(file.toUri().toURL());
            } catch (IOException e) {
                throw new UncheckedIOException(name + " cannot be copied to " + scratch, e);
            }
        }
        return files;
    }
}
