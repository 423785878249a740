/** Asks the scheduler why a pod is where it is and what would happen if, and says its answers as people would. */
package org.nakhoda.dist.why;
