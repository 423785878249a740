/** The Container Device Interface on runtimes that lack it, and would start a container without the devices that it names. */
package org.nakhoda.node.cdi;
