/** Other projects' programs on a real cluster. {@code src/it/run-addons} runs them; the lanes do not, because their names end with Addon. */
package org.nakhoda.it.addons;
