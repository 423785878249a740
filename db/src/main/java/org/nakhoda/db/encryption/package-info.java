/**
 * Encryption at rest: documents on their way between memory, which holds plain text, and the database or a backup; which keys the
 * database needs; and its rewriting after the configuration has changed.
 */
package org.nakhoda.db.encryption;
