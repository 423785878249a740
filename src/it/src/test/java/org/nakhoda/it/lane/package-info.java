/** Which system tests run beside each other. */
package org.nakhoda.it.lane;
