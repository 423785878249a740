/**
 * The cluster's past, from the store's history: objects as they were, the line of what happened, and differences. Reads only;
 * what a write leaves for it is said by {@link org.nakhoda.apiserver.registry.history.WriteOriginIndexer}.
 */
package org.nakhoda.apiserver.registry.history;
