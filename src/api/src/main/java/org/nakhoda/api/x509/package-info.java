/**
 * The only parsers for PEM, certificate subjects and certificate requests. Whatever checks such input and whatever acts on it use
 * the same parsed value, so they cannot disagree about it. The package uses the JDK alone, because the launcher and the node agent
 * need it at every start and loading a signed provider JAR is slow.
 */
package org.nakhoda.api.x509;
