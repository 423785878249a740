package org.nakhoda.node.equipment;

/** A container cannot have now what it is to have. The message is for the pod's owner. */
public final class EquipmentException extends Exception {
    private static final long serialVersionUID = 1L;

    public EquipmentException(String message) {
        super(message);
    }
}
