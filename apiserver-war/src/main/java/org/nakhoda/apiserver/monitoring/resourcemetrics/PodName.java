package org.nakhoda.apiserver.monitoring.resourcemetrics;

/** Which pod is meant. */
record PodName(String namespace, String name) {}
