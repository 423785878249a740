/** Resolves the settings from flags, environment variables, files and host defaults. */
package org.nakhoda.config.resolver;
