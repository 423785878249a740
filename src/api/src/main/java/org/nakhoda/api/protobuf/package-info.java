/**
 * Converts objects of the built-in kinds between protobuf and JSON trees, with the bytes that Go would write. It needs no protobuf
 * library: {@code src/api/generate} writes the messages from Kubernetes' Go types.
 */
package org.nakhoda.api.protobuf;
