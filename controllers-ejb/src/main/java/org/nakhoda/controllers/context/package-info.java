/** The dependencies and the configuration that every controller is built from. */
package org.nakhoda.controllers.context;
