package org.nakhoda.scheduler.device;

/** A device's name in the whole cluster. */
public record DeviceId(String driver, String pool, String device) {}
