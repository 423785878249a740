/** What {@code nakhoda certificate} does: lists and revokes client certificates, and replaces those of this master. */
package org.nakhoda.dist.certificate;
