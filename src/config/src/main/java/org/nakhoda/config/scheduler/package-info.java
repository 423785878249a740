/** The file {@code kubescheduler.config.k8s.io/v1}. The scheduler runs by it; whoever starts a master checks it first. */
package org.nakhoda.config.scheduler;
