/** What users add to the API: custom resources, aggregated API servers, and the client that calls them and webhooks. */
package org.nakhoda.apiserver.extension;
