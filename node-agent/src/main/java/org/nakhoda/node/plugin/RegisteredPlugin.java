package org.nakhoda.node.plugin;

import java.nio.file.Path;
import java.util.List;

/**
 * What a driver says of itself.
 *
 * @param endpoint the socket of its services, which need not be the one by which it registered
 * @param versions of these services
 */
public record RegisteredPlugin(String name, Path endpoint, List<String> versions) {}
