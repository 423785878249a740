/** Settings, configuration files and the backup format. */
package org.nakhoda.config;
