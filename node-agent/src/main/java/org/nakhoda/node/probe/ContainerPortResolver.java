package org.nakhoda.node.probe;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.IntOrString;

/** Resolves a port that is given by number or by the name of a container's port. */
public final class ContainerPortResolver {
    private ContainerPortResolver() {}

    /** @throws IllegalArgumentException if the container has no port of this name */
    public static int number(IntOrString port, Container container) {
        if (port.getIntVal() != null) {
            return port.getIntVal();
        }
        String name = port.getStrVal();
        return container.getPorts().stream()
                .filter(p -> name.equals(p.getName()))
                .map(p -> p.getContainerPort())
                .findFirst()
                .orElseGet(() -> {
                    try {
                        return Integer.parseInt(name);
                    } catch (NumberFormatException e) {
                        throw new IllegalArgumentException(
                                "couldn't find port: \"" + name + "\" in container " + container.getName(), e);
                    }
                });
    }
}
