package org.nakhoda.node.resourcemanager;

/** A container cannot be given its resources now. The message is for the pod's owner. */
public final class ResourceAllocationException extends Exception {
    private static final long serialVersionUID = 1L;

    public ResourceAllocationException(String message) {
        super(message);
    }
}
