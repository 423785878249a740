/** The admin console, as people use it: the host's Chromium against real masters. Pictures of its pages are left in target/console. */
package org.nakhoda.it.console;
