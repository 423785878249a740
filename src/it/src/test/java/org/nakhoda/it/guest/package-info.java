/** The agent on a machine with systemd, control groups v2 and AppArmor, which {@code src/it/run-guest node} emulates. */
package org.nakhoda.it.guest;
