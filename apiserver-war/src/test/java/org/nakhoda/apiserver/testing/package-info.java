/** Test harness: an API server over a real PostgreSQL that all tests of a JVM share, its clients, and stub servers around it. */
package org.nakhoda.apiserver.testing;
