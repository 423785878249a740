/** x */
package org.nakhoda.host.certificate;
