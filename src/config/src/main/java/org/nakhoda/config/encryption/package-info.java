/**
 * Kubernetes' {@code EncryptionConfiguration}: which resources are encrypted at rest, and by which keys. The store encrypts by it; the
 * launcher checks with it whether a backup can be opened. No message of this package holds a secret.
 */
package org.nakhoda.config.encryption;
