/**
 * The shape of kinds: types, required fields, descriptions, list types and merge keys. {@code src/api/generate} writes the built-in
 * schemas from Kubernetes' Go types.
 */
package org.nakhoda.api.schema;
