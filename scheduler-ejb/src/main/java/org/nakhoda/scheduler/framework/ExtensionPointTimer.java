package org.nakhoda.scheduler.framework;

/** Records how long the plugins of an extension point take for one pod. */
@FunctionalInterface
public interface ExtensionPointTimer {
    ExtensionPointTimer NONE = (point, status, began) -> {};

    /**
     * @param point as Kubernetes names it, such as {@code PreFilter}
     * @param status {@code Success}, {@code Unschedulable} or {@code Error}
     * @param began by {@link System#nanoTime}
     */
    void record(String point, String status, long began);
}
