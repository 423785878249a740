/**
 * IP addresses and prefixes as values. Text is parsed here and nowhere else, so a check and the action that it guards see the same
 * address. What these types print is safe to put into a script, a command line or a URL.
 */
package org.nakhoda.api.net;
