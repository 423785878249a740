/**
 * What the console shows and a browser should not work out by itself: pages of rows, counts, search, relations and usage. Only
 * reads. Every view sees the store through a {@link org.nakhoda.apiserver.console.view.AuthorizedStoreView}, which shows what the caller may list and
 * nothing else.
 */
package org.nakhoda.apiserver.console.view;
