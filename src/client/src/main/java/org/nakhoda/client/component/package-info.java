/** The life of the scheduler and of the controllers in an application server: beside a master, or for masters elsewhere. */
package org.nakhoda.client.component;
