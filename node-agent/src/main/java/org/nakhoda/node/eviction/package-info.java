/** Protects the machine, and pods from each other: ends pods when memory, disk or processes run short, or beyond their limits of disk. */
package org.nakhoda.node.eviction;
